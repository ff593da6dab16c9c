"""The rules for the site settings."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Mapping
from functools import partial
from typing import Any, Final, cast

from chassis.domain import site_colour
from onehall.contracts import typed
from onehall.contracts.city import Link, Site
from onehall.contracts.errors import Fault, InvalidInput
from services.cases.city import field_validation
from services.cases.city.field_validation import Cleaner, InvalidField

MAX_LINKS: Final = 10
_PROVINCE: Final = "[\u4e00-\u9fff]{1,3}"
# 蜀ICP备12345678号-1, 京ICP证030173号, 粤B2-20090059
_ICP: Final = rf"{_PROVINCE}(ICP[备備证證]案?字?第?[0-9]{{6,12}}|B[12]-[0-9]{{8}})[号號]?(-[0-9]{{1,4}}[A-Z]?[号號]?)?"
# 川公网安备 51160202000123号
_POLICE: Final = rf"{_PROVINCE}公[网網]安[备備]第?[0-9]{{12,15}}(-[0-9]{{1,4}})?[号號]?"
_DASHES: Final = dict.fromkeys((*range(0x2010, 0x2016), 0x2212), "-")


def _registration(pattern: str, rule: str) -> Cleaner:
    """These numbers are shown as the authority has written them, with their blanks. A label before one is dropped."""

    def clean(value: Any) -> str:
        written = (
            unicodedata.normalize("NFKC", field_validation.line(value, 60))
            .translate(_DASHES)
            .rpartition(":")[2]
            .strip()
        )
        if not re.fullmatch(pattern, typed.compact(written), re.IGNORECASE):
            raise InvalidField(rule)
        return written.upper()

    return clean


def _colour(value: Any) -> str:
    colour = site_colour.parse(field_validation.line(value, 60))
    if colour is None:
        raise InvalidField("colour")
    if not site_colour.passes(colour):
        raise InvalidField("contrast", nearest=site_colour.nearest_passing(colour))
    return colour


_DIGEST: Final = field_validation.matching("[0-9a-f]{64}", "invalid")
# many government sites still have no TLS
_LINK: Final[dict[str, Cleaner]] = {
    "name": field_validation.text(30),
    "url": partial(field_validation.url, schemes=("https", "http")),
}
_FIELDS: Final[dict[str, Cleaner]] = {
    "name": field_validation.text(40),
    "place_name": field_validation.text(40),
    "logo": _DIGEST,
    "picture": _DIGEST,
    "colour": _colour,
    "phone": field_validation.phone,
    "phone_hours": field_validation.text(100),
    "icp_number": _registration(_ICP, "icp-number"),
    "police_number": _registration(_POLICE, "police-number"),
    "site_code": field_validation.matching("[0-9A-Za-z]{2}[0-9]{8}", "site-code"),
    "owner": field_validation.text(100),
    "privacy_controller": field_validation.text(200),
    "privacy_contact": field_validation.text(300, has_lines=True),
    "privacy_notice": field_validation.text(20_000, has_lines=True),
}


def cleaned(site: Mapping[str, Any]) -> Site:
    """Return the settings as they are stored, without empty ones.

    Raise `InvalidInput` with all faults. Their rules are those of `chassis.domain.directory_errors`, and their value is
    what fills in the message.
    """
    faults: list[Fault] = []
    stored = _cleaned({name: value for name, value in site.items() if name != "links"}, _FIELDS, "", faults)
    links: list[Link] = []
    for number, link in enumerate(site.get("links") or ()):
        if not field_validation.is_empty(link):
            missing = (name for name in _LINK if field_validation.is_empty(link.get(name)))
            faults += [Fault(pointer=f"/links/{number}/{name}", rule="required", value={}) for name in missing]
            links.append(cast("Link", _cleaned(link, _LINK, f"/links/{number}", faults)))
    if len(links) > MAX_LINKS:
        faults.append(Fault(pointer="/links", rule="too-many", value={"limit": str(MAX_LINKS)}))
    if faults:
        raise InvalidInput(faults)
    return cast("Site", stored | ({"links": links} if links else {}))


def _cleaned(
    sent: Mapping[str, Any], cleaners: dict[str, Cleaner], pointer: str, faults: list[Fault]
) -> dict[str, Any]:
    stored = {}
    for name, value in sent.items():
        try:
            if name not in cleaners:
                faults.append(Fault(pointer=f"{pointer}/{name[:64]}", rule="invalid", value={}))
            elif not field_validation.is_empty(value):
                stored[name] = cleaners[name](value)
        except InvalidField as fault:
            faults.append(Fault(pointer=f"{pointer}/{name}", rule=fault.rule, value=fault.values))
    return stored
