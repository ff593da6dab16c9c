"""Events about the ratings of closed cases, and of single encounters: the times when the citizen was served."""

from __future__ import annotations

from dataclasses import dataclass

from onehall.contracts.events.cases import CaseEvent


class RatingEvent(CaseEvent):
    """An event about the rating of a closed case. These events have a sequence of their own for each case."""

    source = "rating"


class RatingInvited(RatingEvent):
    """The citizen was invited to rate a closed case."""

    type = "rating.invited"


class RatingReminded(RatingEvent):
    """The citizen was reminded to rate a closed case. This happens once, some days after the invitation."""

    type = "rating.reminded"


@dataclass(frozen=True, slots=True)
class RatingGiven(RatingEvent):
    """The citizen rated a closed case. `score` is 1 (very dissatisfied) to 5 (very satisfied)."""

    type = "rating.given"

    score: int


@dataclass(frozen=True, slots=True)
class RatingChanged(RatingEvent):
    """The citizen changed the rating of a closed case within a day. `score` is the new one."""

    type = "rating.changed"

    score: int


@dataclass(frozen=True, slots=True)
class EncounterEvent(RatingEvent):
    """An event about the rating of one encounter: a time when the citizen was served.

    Each encounter has its own sequence. `encounter` is the entry in the history of the case in which the citizen was
    served. The first closing of the case is not among these encounters.
    """

    encounter: int

    @property
    def subject(self) -> str:
        return f"{self.number}-{self.encounter}"


@dataclass(frozen=True, slots=True)
class EncounterRated(EncounterEvent):
    """The citizen rated one encounter with staff or pages. `score` is 1 (very dissatisfied) to 5 (very satisfied)."""

    type = "encounter.rated"

    score: int


@dataclass(frozen=True, slots=True)
class EncounterRatingChanged(EncounterEvent):
    """The citizen changed the rating of one encounter within a day. `score` is the new one."""

    type = "encounter.rating-changed"

    score: int
