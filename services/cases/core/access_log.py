"""Reports to the access log (the audit log of data access) who reads cases and drafts (`chassis.domain.audit_log`)."""

from __future__ import annotations

from collections.abc import Iterable

from chassis.domain.audit_log import DataAccess, Viewer, client_of, delegate_of, record, record_all
from chassis.domain.audit_log import viewer_of as viewer_of_account
from onehall.contracts import access
from onehall.contracts.actors import OWN_CLIENTS, Actor
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.events import DataViewed
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case


def log_access(tx: Transaction, case: Case, what: str, purpose: str | None = None) -> None:
    """Report that somebody reads the case, unless it is the applicant. Raise `InvalidInput` for an unknown purpose."""
    viewer = viewer_of(tx.actor, case)
    if purpose is not None and purpose not in access.STAFF_PURPOSES:
        raise InvalidInput([Fault(pointer="/purpose", rule="enum", value=list(access.STAFF_PURPOSES))])
    if viewer is None:
        return
    why = purpose if purpose and viewer.role in states.STAFF else viewer.purpose
    _emit(tx, DataAccess(viewer, case.applicant, what, case.number, why))


def log_officer_access(tx: Transaction, cases: Iterable[Case]) -> None:
    """Report that an officer reads data of all these cases, without a statement for each."""
    viewer = Viewer(tx.actor.subject, states.OFFICER, access.HANDLING)
    entries = [DataAccess(viewer, case.applicant, access.CASE, case.number, viewer.purpose) for case in cases]
    record_all(tx.session, DataViewed, tx.actor, entries, tx.now)


def log_clerk_access(tx: Transaction, case: Case, what: str) -> None:
    """Report an access by a clerk who has no role in the case."""
    viewer = Viewer(tx.actor.subject, states.CLERK, access.COUNTER)
    _emit(tx, DataAccess(viewer, case.applicant, what, case.number, viewer.purpose))


def log_official_access(tx: Transaction, account: str, number: str, what: str = access.CASE) -> None:
    """Report an access to the case by an official who has worked on it in the department's own system."""
    viewer = Viewer(roles.post_of(tx.actor.subject), states.OFFICER, access.HANDLING)
    _emit(tx, DataAccess(viewer, account, what, number, viewer.purpose))


def log_erasure(tx: Transaction, case: Case, officer: str) -> None:
    viewer = Viewer(officer, states.OFFICER, access.HANDLING)
    _emit(tx, DataAccess(viewer, case.applicant, access.ERASURE, case.number, viewer.purpose))


def log_personal_data_access(tx: Transaction, account: str, what: str) -> None:
    """Report that somebody reads a person's data that belongs to no case.

    Only people who act for the person and third-party API clients are reported. The drafts of a partner belong to
    nobody else.
    """
    if roles.is_filer(account):
        return
    viewer = delegate_of(tx.actor) or (None if tx.actor.client in OWN_CLIENTS else client_of(tx.actor))
    if viewer is not None:
        _emit(tx, DataAccess(viewer, account, what, "-", viewer.purpose))


def log_source_access(tx: Transaction, case: Case) -> None:
    """Report that a source of evidence reads its request. The source has no other role in the case."""
    if roles.is_api_client(tx.actor):
        viewer = Viewer(tx.actor.client, access.PROGRAM, access.AUTOMATIC)
    else:
        viewer = Viewer(tx.actor.subject, states.OFFICER, access.HANDLING)
    _emit(tx, DataAccess(viewer, case.applicant, access.EVIDENCE, case.number, viewer.purpose))


def viewer_of(actor: Actor, case: Case) -> Viewer | None:
    """Return who reads the case, or None if it is the applicant on one of the platform's own channels."""
    return viewer_of_account(actor, case.applicant, lambda: roles.role_in(actor, case))


def _emit(tx: Transaction, data_access: DataAccess) -> None:
    record(tx.session, DataViewed, tx.actor, data_access, tx.now)
