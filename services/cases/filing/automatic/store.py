"""The services whose automatic approval is stopped, and what became of an applicant's earlier cases."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final, NamedTuple

from sqlalchemy import text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import OPEN

WAS_REFUSED: Final = """(
    cases.decision IS NOT DISTINCT FROM 'refused' OR cases.status = 'not_accepted' OR cases.reopened_at IS NOT NULL
    OR cases.status IN ('withdrawn', 'lapsed') AND cases.asked_at IS NOT NULL
    OR EXISTS (SELECT FROM case_history WHERE number = cases.number AND event = 'case.result-revoked')
)"""
"""A condition in SQL. Giving a case up after a request for a correction counts, because it forestalls a refusal."""

_EARLIER: Final = Prepared(
    "earlier_cases",
    f"""
    SELECT bool_or({WAS_REFUSED}), bool_or(status = ANY (CAST(:open AS text[]))), bool_or(decision = 'approved')
    FROM (SELECT * FROM cases WHERE applicant = :applicant OR stated_company = :applicant OFFSET 0) AS cases
    WHERE item = ANY (CAST(:items AS text[])) AND number <> :number
    """,  # noqa: S608
)
_LOCK: Final = text("SELECT pg_advisory_xact_lock(hashtextextended('automatic ' || :applicant, 0))")
_STOPPED: Final = Prepared("automatic_stops", "SELECT item FROM automatic_stops WHERE item = ANY (:items)")
_STOP: Final = text("INSERT INTO automatic_stops (item) VALUES (:item) ON CONFLICT DO NOTHING")
_RESUME: Final = text("DELETE FROM automatic_stops WHERE item = :item")


class EarlierCases(NamedTuple):
    was_refused: bool
    is_open: bool
    was_approved: bool


def lock_applicant(session: Session, applicant: str) -> None:
    session.execute(_LOCK, {"applicant": applicant})


def load_earlier(session: Session, case: Case, items: Sequence[str]) -> EarlierCases:
    values = {"applicant": case.applicant, "number": case.number, "items": list(items), "open": list(OPEN)}
    return EarlierCases(*map(bool, _EARLIER.execute(session, values).one()))


def list_stopped(session: Session, items: Sequence[str]) -> set[str]:
    return {row.item for row in _STOPPED.execute(session, {"items": list(items)})}


def save_stopped(session: Session, item: str, *, is_stopped: bool) -> bool:
    """Return whether this has changed anything."""
    return bool(session.execute(_STOP if is_stopped else _RESUME, {"item": item}).rowcount)
