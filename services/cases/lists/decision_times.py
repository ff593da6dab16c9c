"""Finds out when cases were decided."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from onehall.contracts.events import CaseApproved, CaseNotAccepted, CaseRefused
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import NOT_ACCEPTED

_TIMES: Final = text(
    "SELECT number, max(at) AS decided_at FROM case_history WHERE number = ANY (:numbers) AND event = ANY (:decisions)"
    " GROUP BY number"
)


def times_of_decisions(session: Session, cases: Sequence[Case]) -> dict[str, datetime]:
    """Map the number of each decided case to the time of its decision. A decision before the last reopening does not
    count."""
    numbers = [case.number for case in cases if case.decision or case.status == NOT_ACCEPTED]
    decisions = [event.type for event in (CaseApproved, CaseRefused, CaseNotAccepted)]
    if not numbers:
        return {}
    found = session.execute(_TIMES, {"numbers": numbers, "decisions": decisions})
    return {row.number: row.decided_at for row in found}
