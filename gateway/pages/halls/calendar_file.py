"""A booking as an iCalendar file (RFC 5545)."""

from __future__ import annotations

import re
from datetime import UTC, datetime
from typing import Final

from chassis.domain.responses.bookings import BookingDetail
from chassis.util import clock
from gateway.i18n import Catalogue
from onehall.contracts.city import Hall

_FOLD_AFTER: Final = 18
"""A line may have 75 octets, and a character has up to four."""


def calendar_file(booking: BookingDetail, hall: Hall | None, translate: Catalogue) -> str:
    bring = [translate.pick(each["name"]) for each in booking["documents"] if each["status"] == "bring"]
    place = [translate.pick(text) for text in (hall["name"], hall.get("address")) if text] if hall else []
    notes = [f"{translate('booking.code')} {booking['code']}", translate("booking.bring-card"), *bring]
    lines = (
        *("BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//OneHall//Bookings//EN", "BEGIN:VEVENT"),
        f"UID:{booking['id']}",
        f"SEQUENCE:{booking['moves']}",
        f"DTSTAMP:{clock.now().astimezone(UTC):%Y%m%dT%H%M%SZ}",
        f"DTSTART:{datetime.fromisoformat(booking['starts_at'] or '').astimezone(UTC):%Y%m%dT%H%M%SZ}",
        f"DURATION:PT{booking['minutes']}M",
        _text("SUMMARY", translate.pick(booking["item_name"])),
        _text("LOCATION", " ".join(place)),
        _text("DESCRIPTION", "\n".join(notes)),
        *("BEGIN:VALARM", "ACTION:DISPLAY", "TRIGGER:-PT1H"),
        _text("DESCRIPTION", translate.pick(booking["item_name"])),
        *("END:VALARM", "END:VEVENT", "END:VCALENDAR", ""),
    )
    return "\r\n".join(lines)


def _text(name: str, value: str) -> str:
    line = f"{name}:" + "\\n".join(re.sub(r"([\\;,])", r"\\\1", value).splitlines())
    return "\r\n ".join(line[start : start + _FOLD_AFTER] for start in range(0, len(line), _FOLD_AFTER))
