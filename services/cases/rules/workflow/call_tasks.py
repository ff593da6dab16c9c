"""Call tasks: staff phone an applicant whom a question, a decision or the notice of their own step has not reached
(`Case.call_task`).

A request with a deadline needs more, because its time must not run meanwhile (`undelivered_request_hold`).
"""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from services.cases.rules.workflow import states
from services.cases.rules.workflow.case import Case

OPEN: Final = "open"
DONE: Final = "done"

QUESTION: Final = "question"
STEP: Final = "step"
DECISION: Final = "decision"


def find_topic(case: Case) -> str | None:
    """Return what the applicant has to learn now. Somebody who was handed the result knows the decision."""
    if case.question == states.ASKED and case.status in states.OPEN:
        return QUESTION
    if case.awaits_applicant:
        return STEP
    if case.status == states.NOT_ACCEPTED or (case.decision is not None and case.delivered_by is None):
        return DECISION
    return None


def find_open(case: Case) -> str | None:
    """Return what staff have to phone about, if anything. `lists.store.NEEDS_CALL` says the same in SQL."""
    return find_topic(case) if case.call_task == OPEN else None


def drop_outdated(before: Case, after: Case) -> Case:
    """Return `after` without its call task if the applicant has to learn something else now."""
    topic = find_topic(after)
    is_next_step = topic == STEP and after.step != before.step
    if is_next_step or topic != find_topic(before):
        return replace(after, call_task=None)
    return after
