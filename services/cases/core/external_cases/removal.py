"""The site or the applicant removes a wrong case. Its rating and its rectification stay."""

from __future__ import annotations

from chassis.domain.silent_sign_in import require_usual_sign_in
from onehall.contracts.errors import NotFound, NotPermitted
from services.cases.core.external_cases import access, events, store
from services.cases.core.external_cases.domain import ExternalCase, hash_for_client
from services.cases.core.external_references.domain import require_reference
from services.cases.core.transaction import Transaction
from services.cases.rules.case_number import filing_day, is_case_number


def remove_for_site(tx: Transaction, reference: str) -> None:
    """This is idempotent. An unknown reference is blocked, too, because its report may still be under way."""
    access.require_site(tx.actor)
    key = hash_for_client(tx.actor.client, require_reference(reference, filing_day(tx.now)))
    case = store.lock_by_key(tx, key)
    if case is None:
        store.block_key(tx.session, key)
    else:
        _remove(tx, case)


def remove_for_applicant(tx: Transaction, number: str) -> None:
    case = store.lock(tx, number) if is_case_number(number) else None
    if case is None or not access.can_read(tx.actor, case):
        raise NotFound("case", number)
    if not access.can_remove(tx.actor, case):
        raise NotPermitted("remove_external_case")
    require_usual_sign_in(tx.actor)
    _remove(tx, case)


def _remove(tx: Transaction, case: ExternalCase) -> None:
    events.emit_deleted(tx, case)
    store.remove(tx.session, case.number)
