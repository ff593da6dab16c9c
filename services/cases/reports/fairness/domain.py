"""The groups of the fairness statistics: to which of them an applicant belongs, and the sums by which their outcomes
are compared.

This module uses no clock and no database.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any, Final

from onehall.contracts.identity_documents import birth_date, recognized
from services.cases.catalogue import applicant_facts

AGE, DOCUMENT = "age", "document"
"""By what people are grouped: their age, and the kind of their identity document."""

YOUNG, MIDDLE, OLD = "under-35", "35-to-59", "from-60"
AGES: Final = (YOUNG, MIDDLE, OLD)
_MIDDLE_FROM: Final = 35
_OLD_FROM: Final = 60

CORRECTED, REFUSED, AT_COUNTER = "corrected", "refused", "at_counter"
SHARES: Final = (CORRECTED, REFUSED, AT_COUNTER)
DAYS: Final = "days"


def groups_of(form: Mapping[str, Any], answers: Mapping[str, Any], on: date) -> Iterator[tuple[str, str]]:
    """Yield the groups to which the applicant belongs on a day, as pairs such as (`age`, `from-60`).

    Only the answers are read that `form` marks as facts about the applicant (`x-known`).
    """
    known = applicant_facts.of_answers(applicant_facts.CASE, form, answers).facts
    number = known.get(applicant_facts.ID_NUMBER)
    document = recognized(number) if isinstance(number, str) else None
    born = _day(known.get(applicant_facts.BIRTH_DATE)) or (birth_date(*document) if document else None)
    if born is not None and born <= on:
        age = on.year - born.year - ((on.month, on.day) < (born.month, born.day))
        yield AGE, OLD if age >= _OLD_FROM else MIDDLE if age >= _MIDDLE_FROM else YOUNG
    if document is not None:
        yield DOCUMENT, document[0]


@dataclass(frozen=True, slots=True)
class Sums:
    """How the decided cases of a group of people went.

    `corrected` is the number of those who were sent back for a correction, `at_counter` of those who had filed at a
    counter. `days` is the sum of the days from the filing to the decision.
    """

    decided: int = 0
    corrected: int = 0
    refused: int = 0
    at_counter: int = 0
    days: int = 0

    def __add__(self, other: Sums) -> Sums:
        return Sums(*(getattr(self, name) + getattr(other, name) for name in self.__slots__))

    def __sub__(self, other: Sums) -> Sums:
        return Sums(*(getattr(self, name) - getattr(other, name) for name in self.__slots__))


def sum_of(each: Sequence[Sums]) -> Sums:
    return sum(each, Sums())


def _day(value: object) -> date | None:
    try:
        return date.fromisoformat(value) if isinstance(value, str) else None
    except ValueError:
        return None
