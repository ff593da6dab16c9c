"""A clerk's reach in SQL (`roles.is_in_reach` is the rule), and the cases beyond it that a clerk has looked up.

A person's visit, or their whole phone or ID number, opens their cases to the clerk for `LOOKUP_LASTS`. The service
remembers this, so that the case's page, files and actions need no further proof, whichever client asks.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from functools import cached_property
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from onehall.contracts import regions
from onehall.contracts.actors import Actor
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case

LOOKUP_LASTS: Final = timedelta(minutes=30)

IN_REGION: Final = "(starts_with(region, :clerk_area) OR left(region, 6) = ANY (CAST(:clerk_above AS text[])))"
"""The SQL condition for `regions.is_served_at_hall`."""
FILED_AT_HALL: Final = "filed_hall = :clerk_hall"
IN_REACH: Final = f"(CAST(:clerk_hall AS text) IS NULL OR {IN_REGION} OR {FILED_AT_HALL})"
"""The SQL condition for the cases that the reader of `bind_reach` may browse. It limits only the clerks of a hall."""

# a loose index scan of `cases_of_region`: it reads one entry for each region of the province
_REGIONS: Final = Prepared(
    "regions_of_hall",
    f"""
    WITH RECURSIVE known (region) AS (
        SELECT min(region) FROM cases WHERE region >= left(:clerk_area, 2)
        UNION ALL SELECT (SELECT min(region) FROM cases WHERE region > known.region) FROM known
        WHERE starts_with(known.region, left(:clerk_area, 2))
    )
    SELECT region FROM known WHERE {IN_REGION}
    """,  # noqa: S608 - of constants
)
_LOOKED_UP: Final = text("SELECT number FROM looked_up_cases WHERE clerk = :clerk AND until > :now")
_REMEMBER: Final = text(
    """
    INSERT INTO looked_up_cases (clerk, number, until) SELECT :clerk, unnest(CAST(:numbers AS text[])), :until
    ON CONFLICT (clerk, number) DO UPDATE SET until = excluded.until
    """
)
_PRUNE: Final = text(
    "DELETE FROM looked_up_cases"
    " WHERE ctid IN (SELECT ctid FROM looked_up_cases WHERE until <= :now FOR UPDATE SKIP LOCKED)"
)


@dataclass
class LookedUpCases:
    """The numbers of the cases that a clerk has looked up. They are loaded once, when the first case beyond the clerk's
    reach is checked, so work on the hall's own cases costs no statement."""

    session: Session
    clerk: str
    now: datetime

    @cached_property
    def numbers(self) -> set[str]:
        return set(self.session.execute(_LOOKED_UP, {"clerk": self.clerk, "now": self.now}).scalars())

    def __contains__(self, number: object) -> bool:
        return number in self.numbers


def with_lookups(session: Session, actor: Actor, now: datetime) -> Actor:
    if not roles.is_clerk_of_hall(actor):
        return actor
    return replace(actor, looked_up=LookedUpCases(session, actor.subject, now))


def remember_lookup(session: Session, clerk: Actor, cases: Iterable[Case], now: datetime) -> None:
    """Open these cases to the clerk. The caller has seen the visit or the whole number."""
    numbers = {case.number for case in cases if not roles.is_in_reach(clerk, case)}
    if not numbers or not roles.is_clerk_of_hall(clerk):
        return
    # sorted, so that two searches of one clerk cannot deadlock
    session.execute(_REMEMBER, {"clerk": clerk.subject, "numbers": sorted(numbers), "until": now + LOOKUP_LASTS})
    if isinstance(clerk.looked_up, LookedUpCases):
        clerk.looked_up.numbers.update(numbers)


def prune_lookups(session: Session, now: datetime) -> None:
    session.execute(_PRUNE, {"now": now})


def bind_reach(reader: Actor) -> dict[str, str | list[str] | None]:
    """Return the parameters of this module's conditions."""
    return {
        # NULL would lift the limit, and no hall has an empty code
        "clerk_hall": (reader.hall or "") if roles.is_clerk_of_hall(reader) else None,
        "clerk_area": regions.area_of(reader),
        "clerk_above": regions.list_enclosing(reader.region) if reader.region else [],
    }


def list_regions(session: Session, clerk: Actor) -> list[str]:
    """Return the regions that have cases which the clerk's hall serves."""
    return [row.region for row in _REGIONS.execute(session, bind_reach(clerk))]
