"""The rules of consultations: what an opinion on a case is, and how a question for one ends. This module uses no clock
and no database."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, datetime
from typing import Final

from services.cases.rules.workflow.roles import party_of

GIVEN: Final = "given"
MISSED: Final = "missed"
ENDED: Final = "ended"
"""How a question ends: with an answer, because its last day is over, or because it was taken back or the case has
ended."""

DEFAULT_DAYS: Final = 5
"""The number of working days for an answer that the page offers first."""

MAX_DAYS: Final = 366
MAX_OPEN: Final = 10
"""How many questions about one case may be open at the same time."""


@dataclass(frozen=True, slots=True)
class Opinion:
    """A question about a case, and its answer.

    It is for all officers of a `department`, or only for `officer`. `until` is the last day for the answer. `ended_by`
    is who has answered or taken it back, if somebody has.
    """

    id: str
    number: str
    question: str
    until: date
    asked_by: str
    asked_from: str
    asked_at: datetime
    department: str
    officer: str | None = None
    answer: str | None = None
    outcome: str | None = None
    ended_at: datetime | None = None
    ended_by: str | None = None

    @property
    def party(self) -> str:
        """Who is asked, as in `Case.advisers`."""
        return party_of(self.department, self.officer)


def advisers_in(opinions: Iterable[Opinion]) -> str | None:
    """Return `Case.advisers` for a case with these open questions."""
    return " ".join(sorted({each.party for each in opinions})) or None
