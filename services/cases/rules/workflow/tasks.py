"""What a case needs from its applicant. Tasks follow from the state of the case, and are never stored."""

from __future__ import annotations

from typing import Final

from chassis.domain.responses.tasks import CORRECT, QUESTION, STEP, SUPPLY, Task
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import (
    ASKED,
    AWAITS_APPLICANT,
    CORRECTION_REQUESTED,
    OPEN,
    PROVISIONALLY_ACCEPTED,
)

HAS_TASKS: Final = (
    f"(status IN ('{CORRECTION_REQUESTED}', '{PROVISIONALLY_ACCEPTED}') OR {AWAITS_APPLICANT}"
    f" OR question IS NOT DISTINCT FROM '{ASKED}')"
)
"""Whether an open case has tasks, in SQL. The index `cases_of_applicant_awaited` has the same condition."""

_REQUESTS: Final = {CORRECTION_REQUESTED: CORRECT, PROVISIONALLY_ACCEPTED: SUPPLY}


def list_tasks(case: Case) -> list[Task]:
    """Return the tasks of a case, the most urgent first."""
    tasks = []
    if case.status in _REQUESTS:
        due_on = case.answer_by.isoformat() if case.answer_by else None
        tasks.append(Task(kind=_REQUESTS[case.status], due_on=due_on))
    if case.awaits_applicant:
        tasks.append(Task(kind=STEP, due_on=None))
    if case.question == ASKED and case.status in OPEN:
        tasks.append(Task(kind=QUESTION, due_on=None))
    return tasks
