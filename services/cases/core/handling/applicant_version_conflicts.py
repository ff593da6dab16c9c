"""Optimistic locking for applicants, and for partners that have filed for them: lets them act on a case that has
changed since they read it.

Staff work on a case while its applicant writes. The applicant's action is refused only if a change affects that action.
If it is sent twice, because a button was pressed twice or a response was lost, it counts as done already.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from onehall.contracts.events import (
    CaseCorrected,
    CaseEvidenceAnswered,
    CaseFormCorrected,
    CaseProvisionallyAccepted,
    CaseStepFinished,
    CaseSupplied,
    CaseWithdrawn,
    CorrectionRequested,
    StepChanged,
    StepReturned,
)
from services.cases.core import store
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.permissions import ANY_VERSION, Versions
from services.cases.rules.workflow.states import CITIZEN, PARTNER

CORRECT_BY_EVIDENCE: Final = "correct_by_evidence"

_ANSWERS: Final = (CaseCorrected.type, CaseSupplied.type)
_REQUESTS: Final = (CorrectionRequested.type, CaseProvisionallyAccepted.type)

_DONE_BY: Final = {
    "correct": _ANSWERS,
    "supply": _ANSWERS,
    "finish_step": (CaseStepFinished.type,),
    "withdraw": (CaseWithdrawn.type,),
    CORRECT_BY_EVIDENCE: (CaseFormCorrected.type,),
}
"""The events that each action of an applicant leads to. After an answer, a page can no longer tell whether it was a
correction or a supply, so each stands for both."""

_OUTDATED_BY: Final = {
    "correct": (*_REQUESTS, *_ANSWERS, CaseFormCorrected.type),
    "supply": (*_REQUESTS, *_ANSWERS, CaseFormCorrected.type),
    "finish_step": (CaseStepFinished.type, StepReturned.type, StepChanged.type),
    "withdraw": (),
    CORRECT_BY_EVIDENCE: (*_ANSWERS, CaseFormCorrected.type, CaseEvidenceAnswered.type),
}
"""The events after which an applicant has to read the case again before this action."""


def events_unread(tx: Transaction, case: Case, action: str, versions: Versions) -> list[str] | None:
    """Return the events since the version that the applicant has read, the oldest first. The case must be locked.

    Return None if there are none, if nobody can tell, or if this is no action of its applicant. The history is read
    only if the case has changed.
    """
    if action not in _OUTDATED_BY or not versions or versions == ANY_VERSION or case.sequence in versions:
        return None
    read = max(int(version) for version in versions)
    if read > case.sequence or {CITIZEN, PARTNER}.isdisjoint(roles.roles_for_actions(tx.actor, case)):
        return None
    return [entry.event for entry in store.list_entries_since(tx.session, case.number, read)]


def is_done(action: str, unread: Sequence[str] | None) -> bool:
    """Return whether the applicant has done this action since the version that they name."""
    known = {*_DONE_BY.get(action, ()), *_OUTDATED_BY.get(action, ())}
    last = next((event for event in reversed(unread or ()) if event in known), None)
    return last in _DONE_BY.get(action, ())


def versions_read(case: Case, action: str, versions: Versions, unread: Sequence[str] | None) -> Versions:
    """Return the versions that count as read by the applicant. The current version counts as read if no unread event
    affects the action."""
    if unread is None or not set(_OUTDATED_BY[action]).isdisjoint(unread):
        return versions
    return [case.sequence]
