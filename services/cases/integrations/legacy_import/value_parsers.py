"""Parses single values of a legacy system: times, and the words for the kind of applicant and the channel.

This module uses no clock and no database.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Mapping
from datetime import UTC, date, datetime, time, timedelta, timezone
from typing import Final

from chassis.domain.working_days import LOCAL
from chassis.formats.spreadsheets.cells import folded
from onehall.contracts import typed
from onehall.contracts.credit_codes import credit_code
from onehall.contracts.identity_documents import recognized

_CLOCK: Final = (
    r"(?P<half>上午|下午|AM|PM)? ?(?P<hour>[0-9]{1,2})[:.时時点點](?P<minute>[0-9]{1,2})"
    r"(?:[:.分](?P<second>[0-9]{1,2})秒?)?分?(?:[.,][0-9]+)? ?(?P<half_after>上午|下午|AM|PM)?"
)
_ZONE: Final = r"(?P<zone>Z|[+-][0-9]{2}:?(?:[0-9]{2})?)?"
_MOMENT: Final = re.compile(
    r"(?P<year>[0-9]{4})(?:([-/.])(?P<month>[0-9]{1,2})\2(?P<day>[0-9]{1,2})|年(?P<m>[0-9]{1,2})月(?P<d>[0-9]{1,2})[日号號]?)"
    f"(?:(?:[T -]|(?<=[日号號])){_CLOCK} ?{_ZONE})?",
    re.IGNORECASE,
)
_IN_ONE: Final = re.compile(
    r"(?P<year>(?:19|20)[0-9]{2})(?P<month>[0-9]{2})(?P<day>[0-9]{2})"
    r"(?:[T ]?(?P<hour>[0-9]{2}):?(?P<minute>[0-9]{2}):?(?P<second>[0-9]{2})?)?"
)
# as Oracle writes dates in Chinese: `24-12月-26 10.05.00.000000000 上午`
_OF_ORACLE: Final = re.compile(f"(?P<day>[0-9]{{1,2}})-(?P<month>[0-9]{{1,2}})月-(?P<year>[0-9]{{2,4}})(?:{_CLOCK})?")
_OF_SPREADSHEET: Final = re.compile(r"[2-7][0-9]{4}(?:\.[0-9]+)?")
_SECONDS: Final = re.compile(r"(1[0-9]{9})([0-9]{3})?")
"""Matches a number of seconds or milliseconds since 1970, as programs write times into JSON."""
_FIRST_DAY: Final = date(1899, 12, 30)
_NOON: Final = 12
_CENTURY: Final = 100

_HAN: Final = "[\u3400-\u9fff\U00020000-\U0003ffff]"
_PADDING: Final = re.compile(f"(?<={_HAN}) (?={_HAN})")

PERSON, FIRM = "person", "firm"
SUBMITTED, ACCEPTED, CORRECTING, SUSPENDED, ENDED = "submitted", "accepted", "correcting", "suspended", "ended"

_PERSONS: Final = frozenset(("1", "01", "person", "自然人", "个人", "个人申请", "公民"))
_FIRMS: Final = re.compile(r"0?[2-9]|firm|(?!非(?!法人)).*(?:法人|企业|单位|组织|机关|机构|公司|个体).*")

_CHANNELS: Final[Mapping[str, re.Pattern[str]]] = {
    "kiosk": re.compile("kiosk|.*自助.*"),
    "app": re.compile("3|app|.*(?:移动|手机|小程序|微信|APP).*", re.IGNORECASE),
    "web": re.compile("2|web|(?!非).*(?:网|电脑|在线|线上|PC).*", re.IGNORECASE),
}


def moment(raw: str) -> datetime | None:
    """Return a time in UTC. A time without a zone is read as China's time. Return None if the text is not a time, or if
    its day and month could be swapped."""
    text = " ".join(unicodedata.normalize("NFKC", raw[: typed.LONGEST]).split())
    if _OF_SPREADSHEET.fullmatch(text):
        return datetime.combine(_FIRST_DAY, time(), LOCAL).astimezone(UTC) + timedelta(
            seconds=round(float(text) * 86_400)
        )
    if found := _SECONDS.fullmatch(text):
        return datetime.fromtimestamp(int(found[1]), UTC)
    parts = _MOMENT.fullmatch(text) or _IN_ONE.fullmatch(text) or _OF_ORACLE.fullmatch(text)
    return None if parts is None else _made_of({name: part or "" for name, part in parts.groupdict().items()})


def _made_of(parts: Mapping[str, str]) -> datetime | None:
    year, month, day = int(parts["year"]), int(parts["month"] or parts["m"]), int(parts["day"] or parts["d"])
    hour, minute, second = (int(parts.get(name) or 0) for name in ("hour", "minute", "second"))
    half = (parts.get("half") or parts.get("half_after") or "").upper()
    if half:
        hour = hour % _NOON + (_NOON if half in ("下午", "PM") else 0)
    is_midnight = (hour, minute, second) == (24, 0, 0)
    year, hour = year if year >= _CENTURY else 2000 + year, 0 if is_midnight else hour
    try:
        at = datetime(year, month, day, hour, minute, second, tzinfo=_zone(parts.get("zone") or ""))
        return at.astimezone(UTC) + timedelta(days=is_midnight)
    except ValueError, OverflowError:
        return None


def _zone(raw: str) -> timezone:
    if not raw:
        return LOCAL
    if raw.upper() == "Z":
        return UTC
    hours, minutes = int(raw[1:3]), int(raw[3:].replace(":", "") or 0)
    return timezone((1 if raw[0] == "+" else -1) * timedelta(hours=hours, minutes=minutes))


def name(raw: str) -> str:
    """Return the name of a person. In lists, names of two characters often have a blank between them, so that they are
    as wide as others."""
    return _PADDING.sub("", folded(raw))


def applicant(kind: str | None, document: str) -> str:
    """Return whether a person or a firm applies. Systems have different codes for this, so the number of the `document`
    decides if it is clearly a firm's credit code."""
    if recognized(document) is None and credit_code(document):
        return FIRM
    raw = (kind or "").strip()
    if raw in _PERSONS:
        return PERSON
    return FIRM if _FIRMS.fullmatch(raw) else PERSON


def channel(raw: str | None) -> str:
    """Return where somebody has applied. Without a known word it was a counter."""
    return next((name for name, words in _CHANNELS.items() if words.fullmatch((raw or "").strip())), "hall")
