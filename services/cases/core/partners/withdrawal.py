"""Decides whether a case is still the partner's to withdraw, for example after it has mistyped the name."""

from __future__ import annotations

from typing import Final

from sqlalchemy import text

from onehall.contracts import access
from onehall.contracts.errors import APPLICANT, NotPermitted
from onehall.contracts.events import (
    CaseAccepted,
    CaseCorrected,
    CaseDeclared,
    CaseFormCorrected,
    CaseProvisionallyAccepted,
    CaseStepFinished,
    CaseSupplied,
)
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case

# a case that was reopened is `submitted` again, although it may have been accepted before
_ACCEPTANCES: Final = (CaseAccepted.type, CaseProvisionallyAccepted.type)
# these are the applicant's actions, too, if the history names the clerk who has served them
_APPLICANT_EVENTS: Final = tuple(
    each.type for each in (CaseCorrected, CaseSupplied, CaseFormCorrected, CaseDeclared, CaseStepFinished)
)

# a partner cannot consent, and its own files are older than the case, or are stored under its own account
_IS_APPLICANTS: Final = text(
    """
    SELECT EXISTS (
        SELECT FROM case_history WHERE number = :number AND actor <> :partner
            AND (actor = ANY (CAST(:actors AS text[])) OR event = ANY (CAST(:events AS text[])))
    ) OR EXISTS (SELECT FROM evidence WHERE number = :number) OR EXISTS (
        SELECT FROM attachments WHERE number = :number AND applicant = :applicant AND added_by IS NULL
            AND created_at > :submitted_at
    )
    """
)


def require_untouched(tx: Transaction, case: Case) -> None:
    """Raise `NotPermitted` if the actor is the partner of this locked case, and the applicant has acted on it or it was
    accepted once."""
    if not roles.has_filed(tx.actor, case):
        return
    values = {
        "number": case.number,
        "applicant": case.applicant,
        "submitted_at": case.submitted_at,
        "partner": states.PARTNER,
        "actors": [states.CITIZEN, access.AGENT],
        "events": [*_ACCEPTANCES, *_APPLICANT_EVENTS],
    }
    if tx.session.execute(_IS_APPLICANTS, values).scalar_one():
        raise NotPermitted("withdraw", APPLICANT)
