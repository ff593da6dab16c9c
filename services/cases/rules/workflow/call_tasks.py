"""Call tasks: staff phone an applicant whom a question or a decision has not reached (`Case.call_task`).

A request with a deadline needs more, because its time must not run meanwhile (`undelivered_request_hold`).
"""

from __future__ import annotations

from typing import Final

from services.cases.rules.workflow import states
from services.cases.rules.workflow.case import Case

OPEN: Final = "open"
DONE: Final = "done"

QUESTION: Final = "question"
DECISION: Final = "decision"


def find_topic(case: Case) -> str | None:
    """Return what the applicant has to learn now. Somebody who was handed the result knows the decision."""
    if case.question == states.ASKED and case.status in states.OPEN:
        return QUESTION
    if case.status == states.NOT_ACCEPTED or (case.decision is not None and case.delivered_by is None):
        return DECISION
    return None


def find_open(case: Case) -> str | None:
    """Return what staff have to phone about, if anything. `lists.store.NEEDS_CALL` says the same in SQL."""
    return find_topic(case) if case.call_task == OPEN else None
