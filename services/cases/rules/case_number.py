"""Case numbers have 18 digits: the day of filing, a running number of nine digits, and a Luhn check digit.

The database makes them (`next_case_number` in the first migration), so that no running number is given twice. Sorted as
text they are in the order of filing, so lists use them for pagination.
"""

from __future__ import annotations

from datetime import date, datetime, timedelta, timezone

from stdnum import luhn

_DIGITS = 18
_LOCAL = timezone(timedelta(hours=8), "Asia/Shanghai")
"""China's time zone. The country has only one, and no summer time since 1991, so no time zone database is needed."""


def filing_day(at: datetime) -> date:
    """Return the date of filing in local time."""
    return at.astimezone(_LOCAL).date()


def is_case_number(text: object) -> bool:
    """Return whether this can be a case number. A mistyped digit is found here, without a query to the database."""
    return (
        isinstance(text, str)
        and len(text) == _DIGITS
        and text.isascii()
        and text.isdigit()
        and bool(luhn.is_valid(text))
    )


def build_case_number(day: date, running: int) -> str:
    """Build a case number from the day of filing and the running number, with the same rule as the database."""
    digits = f"{day:%Y%m%d}{running:09}"
    return digits + str(luhn.calc_check_digit(digits))


def parts_of(number: str) -> tuple[date, int]:
    """Return the day of filing and the running number. Raise `ValueError` if there is no such day."""
    return date(int(number[:4]), int(number[4:6]), int(number[6:8])), int(number[8:-1])
