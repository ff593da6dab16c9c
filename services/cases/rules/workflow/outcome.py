"""The one answer to "what is the outcome of this case?". Lists, pages, messages and exports all show it."""

from __future__ import annotations

from datetime import datetime

from chassis.domain.case_outcome import CaseOutcome
from chassis.domain.working_days import day_of
from onehall.contracts.collection import OUTCOMES
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import OPEN


def find_outcome(case: Case, now: datetime) -> CaseOutcome | None:
    if case.status in OPEN:
        return None
    if case.decision != CaseOutcome.APPROVED:
        return CaseOutcome(case.decision or case.status)
    if case.result_state not in (None, CaseOutcome.RENEWING):
        return CaseOutcome(case.result_state)
    if case.valid_until and case.valid_until < day_of(now):
        return CaseOutcome(case.result_state or CaseOutcome.EXPIRED)
    return CaseOutcome(OUTCOMES.get(case.collection, CaseOutcome.APPROVED))
