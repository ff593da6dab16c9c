"""Renews or withdraws the code for the progress of a case."""

from __future__ import annotations

from onehall.contracts.errors import NotFound, NotPermitted
from services.cases.casework.progress import store
from services.cases.casework.progress.codes import ProgressKeys
from services.cases.casework.progress.queries import is_applicants
from services.cases.core import store as case_store
from services.cases.core.transaction import Transaction
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles


def renew_code(tx: Transaction, keys: ProgressKeys, number: str) -> str:
    """Return a new code; the old one stops working.

    Raise `NotFound`, or `NotPermitted` if the actor is not the applicant.
    """
    _require_applicant(tx, number, "renew_progress_code")
    return keys.code_of(number, store.renew(tx.session, number).renewals)


def withdraw_code(tx: Transaction, number: str) -> None:
    """Withdraw the code. Until there is a new one, nobody sees the progress without signing in.

    Raise `NotFound`, or `NotPermitted` if the actor is not the applicant.
    """
    _require_applicant(tx, number, "withdraw_progress_code")
    store.close(tx.session, number)


def _require_applicant(tx: Transaction, number: str, action: str) -> None:
    case = case_store.lock_case(tx.session, number) if is_case_number(number) else None
    if case is None:
        raise NotFound("case", number)
    roles.require_visible(tx.actor, case)
    if not is_applicants(tx.actor, case.applicant):
        raise NotPermitted(action)
