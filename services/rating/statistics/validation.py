"""Validates a request for public statistics. It can filter by codes such as department and region, and ask for one
month or the last twelve."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any, Final

from onehall.contracts.errors import Fault

MONTHS: Final = 12
MAX_MONTHS: Final = 120
"""How many months a page offers for choosing at most."""
_MAX_CODE_LENGTH: Final = 64
_MONTH: Final = re.compile(r"20\d\d-(0[1-9]|1[0-2])", re.ASCII)


@dataclass(frozen=True, slots=True)
class Known:
    """The departments, regions and months for which there are statistics. The months are all from `first` to
    `present`."""

    departments: list[str]
    regions: list[str]
    first: date
    present: date

    @property
    def months(self) -> list[str]:
        """The months that have statistics, the newest first."""
        count = (self.present.year - self.first.year) * 12 + self.present.month - self.first.month + 1
        return [f"{before(self.present, back):%Y-%m}" for back in range(min(count, MAX_MONTHS))]


def month_of(value: object) -> date | None:
    """Return the first day of a month that is written like `2026-11`, or None if the value is no month."""
    return date.fromisoformat(f"{value}-01") if _MONTH.fullmatch(str(value)) else None


def before(month: date, count: int) -> date:
    """Return the month that is `count` months before `month`."""
    total = month.year * 12 + month.month - 1 - count
    return date(total // 12, total % 12 + 1, 1)


def errors_of(filters: Mapping[str, Any], known: Known) -> list[Fault]:
    """Return the errors in a request for public statistics. Each one says what can be asked for instead. `filters` has
    only the values that were given."""
    errors = [
        Fault(pointer=f"/{name}", rule="characters", value=None) for name in filters if not _is_code(filters[name])
    ]
    if "month" in filters:
        month = month_of(filters["month"])
        if month is None:
            errors.append(Fault(pointer="/month", rule="format", value="month"))
        elif not known.first <= month <= known.present:
            span = f"{known.first:%Y-%m} – {known.present:%Y-%m}"
            errors.append(Fault(pointer="/month", rule="monthWithFigures", value=span))
    for name, codes in (("department", known.departments), ("region", known.regions)):
        if name in filters and filters[name] not in codes:
            rule = "hasFigures" if codes else "noFigures"
            errors.append(Fault(pointer=f"/{name}", rule=rule, value=codes))
    return list({error["pointer"]: error for error in errors}.values())


def _is_code(value: object) -> bool:
    return isinstance(value, str) and value.isprintable() and len(value) <= _MAX_CODE_LENGTH
