"""Where the paper of an approved case is. Actions, lists, reminders, pages and messages all follow this answer."""

from __future__ import annotations

from chassis.domain.case_outcome import CaseOutcome
from chassis.domain.responses import result_paper as paper
from chassis.domain.responses.result_paper import PaperState
from onehall.contracts import collection
from services.cases.rules.workflow import states
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.procedure import Procedure


def locate_paper(case: Case, procedure: Procedure) -> PaperState | None:
    """Return None if the case has no paper, the paper no longer counts, or a download has taken its place."""
    if case.decision != "approved" or case.collection in collection.WITHOUT_PAPER:
        return None
    if case.result_state in (CaseOutcome.REVOKED, CaseOutcome.CANCELLED, CaseOutcome.REPLACED):
        return None
    if case.delivered_by is not None:
        return _locate_delivered(case.delivered_by)
    if case.collection == collection.READY or case.papers == states.RESULT_AT_HALL:
        return paper.READY
    if case.papers == states.RESULT_UNDER_WAY:
        return paper.UNDER_WAY
    if case.collection == collection.POST:
        return paper.TO_POST
    if case.collection == collection.TO_SEND:
        return paper.TO_SEND
    if case.collection == collection.UNANNOUNCED:
        return paper.UNANNOUNCED
    if "counter" in procedure.delivery:
        return paper.READY
    return None if "download" in procedure.delivery else paper.TO_POST


def _locate_delivered(way: str) -> PaperState | None:
    if way == "counter":
        return paper.COLLECTED
    return paper.POSTED if way == "post" else None
