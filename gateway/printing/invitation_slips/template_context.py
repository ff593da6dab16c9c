"""The texts of invitation slips, for the operators' page and the command line."""

from __future__ import annotations

import io
from collections.abc import Sequence
from datetime import datetime, tzinfo
from typing import Any

import segno

from chassis.domain.responses.staff_invitations import Slip
from chassis.util import clock
from gateway import city
from gateway.i18n import Catalogue
from gateway.printing.typesetting import script_of


def template_data(slips: Sequence[Slip], translate: Catalogue, base_url: str, zone: tzinfo) -> dict[str, Any]:
    """Return what `invitation_slips.typ` prints."""
    today = clock.now().astimezone(zone).date()
    return {
        **script_of(translate),
        "title": translate("slip.title"),
        "platform": translate("site.name"),
        "day": {"year": today.year, "month": today.month, "day": today.day},
        "how": translate("slip.how"),
        "warning": translate("slip.warning"),
        "qr-alt": translate("slip.qr-alt"),
        "labels": [translate(key) for key in ("operator.username", "slip.url", "join.code", "slip.last-day")],
        "slips": [_slip(slip, translate, f"{base_url}/join", zone) for slip in slips],
    }


def _slip(slip: Slip, translate: Catalogue, url: str, zone: tzinfo) -> dict[str, Any]:
    known = city.current()
    workplace = (known.department_name(slip["department"]), known.hall_name(slip["hall"]))
    last_day = datetime.fromisoformat(slip["last_day"]).astimezone(zone).date()
    return {
        "name": slip["name"],
        "workplace": " · ".join(translate.pick(name) for name in workplace if name),
        "values": [slip["username"], url, slip["code"], translate.day(last_day.isoformat())],
        "qr": _qr(f"{url}/{slip['code']}"),
    }


def _qr(url: str) -> str:
    drawn = io.BytesIO()
    # choosing the best mask would take most of the time of a file with hundreds of codes
    segno.make(url, error="m", micro=False, mask=2).save(drawn, kind="svg", xmldecl=False, svgns=True, border=1)
    return drawn.getvalue().decode()
