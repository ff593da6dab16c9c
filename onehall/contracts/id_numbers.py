"""Validates the citizen identity number of GB 11643-1999. Accounts, the counter, searches and forms all use this
rule."""

from __future__ import annotations

import re
from datetime import UTC, date, datetime, timedelta

from onehall.contracts import typed

_NUMBER = re.compile(r"[0-9]{17}[0-9X]")
# characters that are used for the X at the end, from keyboards and scanners with other alphabets
_CROSSES = str.maketrans("×✕╳ХхΧχ", "XXXXXXX")
_WEIGHTS = (7, 9, 10, 5, 8, 4, 2, 1, 6, 3, 7, 9, 10, 5, 8, 4, 2)
_CHECKS = "10X98765432"

# The first two digits are the province that has given the number, from 1984 on. We do not check the county. Its code
# may be newer than the birth, and a number stays the same when the county gets another code or is dissolved.
_PROVINCE = re.compile("1[1-5]|2[1-3]|3[1-7]|4[1-6]|5[0-4]|6[1-5]|71")
# State Council, 2018, Measures for residence permits of residents from Hong Kong, Macao and Taiwan, article 3
_BEYOND = frozenset(("810000", "820000", "830000"))


def id_number(text: str) -> str | None:
    """Return a citizen identity number in the spelling that we store, from what somebody has typed. Return None if it
    cannot be one."""
    number = as_typed(text)
    return number if is_id_number(number) else None


def as_typed(text: str) -> str:
    """Return the characters of a citizen identity number that somebody has typed, without blanks and the like. The
    number itself is not checked."""
    return typed.digits(text.translate(_CROSSES)).upper()


def is_id_number(number: str) -> bool:
    """Whether a text is a citizen identity number in the spelling that we store. Its first part must be plausible, its
    day of birth must not be in the future, and the check character must be right."""
    return bool(_PROVINCE.match(number) or number[:6] in _BEYOND) and is_made_like_one(number)


def is_made_like_one(number: str) -> bool:
    """Whether a text is made like a citizen identity number: the day of birth is not in the future, and the check
    character is right. The first six digits are not checked."""
    if not _NUMBER.fullmatch(number):
        return False
    born = _birth_date(number)
    # further east the next day has already begun
    has_come = born is not None and born <= (datetime.now(UTC) + timedelta(days=1)).date()
    return has_come and with_check_digit(number[:17]) == number


def with_check_digit(first_seventeen: str) -> str:
    total = sum(int(digit) * weight for digit, weight in zip(first_seventeen, _WEIGHTS, strict=True))
    return first_seventeen + _CHECKS[total % 11]


def birth_date(number: str) -> date:
    """Return the day of birth that a valid citizen identity number contains."""
    return date.fromisoformat(number[6:14])


def sex(number: str) -> str:
    """Return `male` or `female` for a valid citizen identity number. Men have an odd sequence code (GB 11643)."""
    return "male" if int(number[16]) % 2 else "female"


def _birth_date(number: str) -> date | None:
    try:
        return birth_date(number)
    except ValueError:
        return None
