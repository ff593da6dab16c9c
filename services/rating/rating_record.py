"""The record of a rating (`Opinion`): the form that all modules use, whether it was given for a case, at a counter or
at a venue."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import Final, NamedTuple

GOOD: Final = frozenset({3, 4, 5})
"""The scores that are not negative. After a score of 1 or 2, the department has to follow up."""


class Office(NamedTuple):
    department: str
    region: str


@dataclass(frozen=True, slots=True)
class Opinion:
    """A rating with everything that other modules may use.

    - `number`: the case, and `encounter` the entry in its history in which the person was served. An anonymous rating
      has neither of them, and only the month of its time.
    - `rater`: the account that is notified of an answer. It is None for an anonymous rating.
    - `about`: whether the rating is about the `service`, a `window`, the `hall` or the `platform`.
    - `place`: the venue, set if there was no case.
    - `department`, `region` and `township`: where the case is stored, which decides who must answer a bad rating.
    - `served_at`: who has served, if that may be somebody else.
    - `is_external`: another site has reported the case.
    """

    id: str
    score: int
    department: str
    region: str
    month: date
    channel: str
    is_anonymous: bool
    item: str | None = None
    hall: str | None = None
    window: str | None = None
    number: str | None = None
    encounter: int | None = None
    rater: str | None = None
    reasons: tuple[str, ...] = ()
    comment: str | None = None
    about: str = "service"
    place: str | None = None
    pictures: tuple[str, ...] = ()
    township: str | None = None
    served_at: Office | None = None
    is_external: bool = False

    @property
    def rated(self) -> Office:
        """The office for which the rating counts."""
        return self.served_at or Office(self.department, self.region)

    @property
    def is_bad(self) -> bool:
        return self.score not in GOOD
