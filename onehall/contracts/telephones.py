"""Parses the telephone numbers that people write into forms: of mobile phones, of landlines and from abroad, with or
without an extension.

Accounts need a phone that gets text messages, so they have a stricter rule (`contracts.typed.phone`).
"""

from __future__ import annotations

import re
import unicodedata
from typing import Final, NamedTuple

from onehall.contracts import typed

LONGEST: Final = 28
"""The most characters that a number has in the spelling that we store."""

_LABEL: Final = re.compile(
    r"^\s*(?:(?:联系|聯絡|家庭|办公|辦公|住宅|固定)?(?:电话|電話|手机|手機|座机|座機|固话|固話|宅电|宅電)(?:号码?|號碼?)?"
    r"|tel(?:ephone)?|phone|mobile)\s*[.:]?\s*",
    re.IGNORECASE,
)
# Chinese keyboards have a long dash where others have the hyphen, and 一 looks like one
_DASHES: Final = re.compile("[\u2010-\u2015\u2212\u2500\u30fc\ufe58\u4e00]")
_BEFORE_EXTENSION: Final = re.compile(
    r"\s*[-(]*\s*(?:(?:转(?:分机|接)?|轉(?:分機|接)?|分机|分機|内线|內線|ext(?:ension)?|x|#)(?:号码?|號碼?)?[.:]?|,)\s*",
    re.IGNORECASE,
)
_EXTENSION: Final = re.compile(r"[0-9]{1,6}")
_WRITTEN: Final = re.compile(r"[+]?[0-9 ().-]+")
_GROUP: Final = re.compile(r"[0-9]+")
_COUNTRY: Final = re.compile(r"\s*(?:[+]|00)\s*86[ -]*(?:\(0\))?|\s*86[ -]+(?=(?:[^0-9]*[0-9]){9})")

_MOBILE: Final = re.compile(r"1[3-9][0-9]{9}")
# the numbering plan: Beijing and the codes with a 2 have numbers of eight digits, all others of seven or eight. None
# begins with 0 or 1
_LANDLINE: Final = re.compile(r"(0(?:10|2[0-9]))([2-9][0-9]{7})|(0[3-9][0-9]{2})([2-9][0-9]{6,7})")
_LOCAL_NUMBER: Final = re.compile(r"[2-9][0-9]{6,7}")
_BUSINESS_NUMBER: Final = re.compile(r"([48]00)([0-9]{3})([0-9]{4})")


class Telephone(NamedTuple):
    """A telephone number and its extension. They are separate because the extension is dialled only after the call has
    been answered."""

    number: str
    extension: str = ""

    def __str__(self) -> str:
        if not self.extension:
            return self.number
        # after a number from abroad, digits behind a hyphen may as well belong to the number
        return f"{self.number}{' ext. ' if self.number.startswith('+') else '-'}{self.extension}"

    @property
    def is_in_town(self) -> bool:
        """Whether the area code is missing, so that only people in the same town can dial the number."""
        return _LOCAL_NUMBER.fullmatch(self.number) is not None


def telephone(text: str) -> Telephone | None:
    """Return the telephone number that a text means, or None if nobody could dial it.

    As text it has the spelling that people in this country use: `13800000000`, `0826-2222222`, and `+85261234567` from
    abroad. With an extension, it is `0826-2222222-801` or `+12025550123 ext. 801`.
    """
    plain = _DASHES.sub("-", unicodedata.normalize("NFKC", typed.text(text[: typed.LONGEST])))
    number, *behind = _BEFORE_EXTENSION.split(_LABEL.sub("", plain).strip())
    if not _WRITTEN.fullmatch(number) or len(behind) > 1:
        return None
    phone = typed.phone(number)
    found = Telephone(typed.phone_at_home(phone)) if phone else _domestic(number)
    if found is None or not behind:
        return found
    extension = behind[0].rstrip(" )")
    is_one = _EXTENSION.fullmatch(extension) and not found.extension
    return found._replace(extension=extension) if is_one else None


def _domestic(number: str) -> Telephone | None:
    """Return a domestic telephone number. Groups of digits are joined from the left until they form a complete number.
    The remaining digits are the extension."""
    groups = _GROUP.findall(_without_country(number))
    if whole := _BUSINESS_NUMBER.fullmatch("".join(groups)):
        return Telephone("-".join(whole.groups()))
    for end in range(1, len(groups) + 1):
        found, rest = _whole("".join(groups[:end])), "".join(groups[end:])
        if found and (not rest or _EXTENSION.fullmatch(rest)):
            return Telephone(found, rest)
    return None


def _without_country(number: str) -> str:
    """Return a number without the code of this country. With that code, people leave out the zero of a landline."""
    found = _COUNTRY.match(number)
    if found is None:
        return number
    rest = number[found.end() :].lstrip(" (")
    return rest if re.match("0|1[3-9]|[48]00", rest) else f"0{rest}"


def _whole(digits: str) -> str | None:
    if _MOBILE.fullmatch(digits) or _LOCAL_NUMBER.fullmatch(digits):
        return digits
    found = _LANDLINE.fullmatch(digits) or _BUSINESS_NUMBER.fullmatch(digits)
    return "-".join(filter(None, found.groups())) if found else None
