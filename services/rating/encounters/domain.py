"""The rules for encounters, the times when somebody was served: which entries of a case are encounters, who may rate
them, and how long a rating can be changed.

This module uses no clock and no database. `shown` is the case in the form in which `cases` gives it to the gateway.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any, Final

from onehall.contracts.actors import Actor
from onehall.contracts.encounters import CLOSING
from onehall.contracts.errors import NotFound, NotPermitted
from services.rating.domain import RatedCase
from services.rating.encounters.score_reasons import COUNTER, HANDLING, ONLINE

CHANGEABLE: Final = timedelta(days=1)


@dataclass(frozen=True, slots=True)
class Encounter:
    """An entry in the history of a case in which its applicant was served, so that they can rate it.

    `is_closing` is true for the entry in which the case was closed for the first time. The applicant is invited to rate
    it. `region` is where they were served, which differs from the case's after a transfer. `is_external` says that
    another site has reported the case.
    """

    case: RatedCase
    sequence: int
    event: str
    channel: str
    at: datetime
    region: str
    hall: str | None = None
    is_closing: bool = False
    is_external: bool = False

    @property
    def rating(self) -> str:
        """The id of the rating of this service encounter, if it is given under a name."""
        return rating_id(self.case.number, None if self.is_closing else self.sequence)

    @property
    def contact(self) -> str:
        if self.event == CLOSING:
            return HANDLING
        return COUNTER if self.channel == "hall" else ONLINE


def rating_id(number: str, encounter: int | None) -> str:
    """Return the id of a rating that is given under a name. `encounter` is the entry of the case that is rated, or None
    for the rating of the closed case."""
    return number if encounter is None else f"{number}-{encounter}"


def encounters_in(shown: Mapping[str, Any]) -> list[Encounter]:
    closings = [entry["sequence"] for entry in shown["encounters"] if entry["event"] == CLOSING]
    # a case's page makes its encounters from the history, without `responsible` and `region`, to save an RPC
    return [
        Encounter(
            case=RatedCase.from_view(shown, entry.get("responsible", shown["department"])),
            sequence=entry["sequence"],
            event=entry["event"],
            channel=entry["channel"],
            at=datetime.fromisoformat(entry["at"]),
            region=entry.get("region", shown["region"]),
            hall=entry["hall"],
            is_closing=entry["sequence"] in closings[:1],
            is_external=shown.get("is_external", False),
        )
        for entry in shown["encounters"]
    ]


def require_encounter(shown: Mapping[str, Any], sequence: int | None) -> Encounter:
    """Return the service encounter with this `sequence` in the history of the case. Without a `sequence`, return the
    one in which the case was closed. Raise `NotFound` if there is none."""
    for encounter in encounters_in(shown):
        if encounter.sequence == sequence or (sequence is None and encounter.is_closing):
            return encounter
    raise NotFound("encounter", str(sequence)[:20])


def require_rater(shown: Mapping[str, Any], actor: Actor) -> str | None:
    """Check that the actor may rate a case, and return their account. Return None if they are not signed in and use the
    code of the case. Raise an error for everybody but the applicant."""
    if shown["is_by_code"]:
        return None
    if not actor.subject or shown["applicant"] != actor.subject:
        raise NotFound("case", shown["number"])
    # a rating by somebody who acts for the person would be worthless
    if not actor.speaks_for_applicant:
        raise NotPermitted("rate")
    return actor.subject


def is_changeable(rated_at: datetime, now: datetime) -> bool:
    return now < rated_at + CHANGEABLE
