"""The rules of rating: who may rate which case, and how statistics are computed from ratings. This module uses no clock
and no database."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any, Final

from onehall.contracts import typed
from onehall.contracts.actors import Actor
from onehall.contracts.authorization import Relation, Target, relation
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.events import CaseEvent
from onehall.contracts.regions import is_competent, is_served_at_hall
from services.rating.rating_record import GOOD
from services.rating.townships import COUNTY, read_township

SCORES: Final = (1, 2, 3, 4, 5)
"""The scores that people can give, from very dissatisfied (1) to very satisfied (5)."""

MAX_COMMENT: Final = 1_000

UNKNOWN: Final = "-"
_STORED: Final = ("number", "item", "department", "region", "kind", "applicant")


@dataclass(frozen=True, slots=True)
class RatedCase:
    """The data of a case that is saved together with its rating. The fields are those of a `CaseEvent`.

    `department` is the stored one, from which competence is inherited. `responsible` has served, and is rated.
    """

    number: str
    item: str
    department: str
    region: str
    kind: str
    applicant: str
    responsible: str = UNKNOWN
    township: str = COUNTY

    @classmethod
    def from_view(cls, case: Mapping[str, Any], responsible: str) -> RatedCase:
        return cls(**{name: case[name] for name in _STORED}, responsible=responsible, township=read_township(case))

    @classmethod
    def from_event(cls, event: CaseEvent) -> RatedCase:
        # an event that does not say who was responsible does not say whether there is a township either
        township = read_township({"region": event.region}) if event.responsible == UNKNOWN else event.township
        return cls(**{name: getattr(event, name) for name in _STORED}, responsible=event.responsible, township=township)


@dataclass(frozen=True, slots=True)
class ItemStatistics:
    """How often each score was given for one service item of one department."""

    item: str
    department: str
    scores: dict[int, int]

    @property
    def count(self) -> int:
        return sum(self.scores.values())

    @property
    def average(self) -> float:
        return round(sum(score * count for score, count in self.scores.items()) / self.count, 2)

    @property
    def good(self) -> int:
        """How many ratings are not negative."""
        return sum(self.scores[score] for score in GOOD)

    @property
    def good_rate(self) -> float:
        """The share of ratings that are not negative, from 0 to 1."""
        return round(self.good / self.count, 4)


def require_score(score: object) -> int:
    # True and 5.0 compare equal to scores, but are not valid scores
    if type(score) is not int or score not in SCORES:
        raise InvalidInput([Fault(pointer="/score", rule="enum", value=list(SCORES))])
    return score


def require_comment(comment: object) -> str | None:
    """Check the comment of a rating. Return it without spaces around it, or None if it is blank."""
    if comment is None:
        return None
    if not isinstance(comment, str):
        raise InvalidInput([Fault(pointer="/comment", rule="type", value="string")])
    if len(comment) > MAX_COMMENT:
        raise InvalidInput([Fault(pointer="/comment", rule="maxLength", value=MAX_COMMENT)])
    if any(character == "\0" or "\ud800" <= character <= "\udfff" for character in comment):
        raise InvalidInput([Fault(pointer="/comment", rule="characters", value="no NUL, no lone surrogate")])
    return typed.text(comment) or None


def may_see(actor: Actor, department: str, region: str, case: Target, township: str | None = None) -> bool:
    """Return whether the actor may see the rating of a case. This is so for its author, the clerks whose hall
    serves its region, and the competent officers and API clients. Staff with a conflict of interest see none."""
    if actor.subject == actor.client:
        return is_competent(actor, department, region, case.item) and actor.has_scope("cases")
    related = relation(actor, case)
    # opinions are personal, so nobody who acts for the author may read them; that includes the clerk at a counter,
    # because people would otherwise have to think of their next visit before they rate
    if actor.is_for_another:
        return actor.speaks_for_applicant and related is Relation.APPLICANT
    if related is not Relation.NONE:
        return related is Relation.APPLICANT
    if actor.has_role("clerk") and is_served_at_hall(actor, region):
        return True
    return actor.has_role("officer") and is_competent(actor, department, region, case.item, township)


def is_name(text: object) -> bool:
    """Return whether a text can be a case number or a code. The database is searched only for such texts."""
    return isinstance(text, str) and text.isascii() and text.isprintable()


def statistics_of(counts: Iterable[tuple[str, str, int, int]]) -> list[ItemStatistics]:
    """Add up ratings and return the statistics for each item and department. Each of the `counts` has (item,
    department, score, count)."""
    found: dict[tuple[str, str], ItemStatistics] = {}
    for item, department, score, count in counts:
        key = (item, department)
        of_item = found.setdefault(key, ItemStatistics(item, department, dict.fromkeys(SCORES, 0)))
        of_item.scores[score] = count
    return list(found.values())
