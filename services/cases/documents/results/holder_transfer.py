"""Gives a valid certificate of a closed account to its holder's new account, at a counter.

Only the result moves. Its case, with the form, the files and the history, stays with the closed account. A stranger who
knows a name and an ID number can pass the register's check. So a clerk must have read the card in this visit, and must
have checked the new account in person.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any, Final

from sqlalchemy import text

from chassis.domain.name_comparison import is_same_name
from chassis.domain.responses.my_cases import HeldCertificate
from onehall.contracts import access
from onehall.contracts.actors import is_company
from onehall.contracts.errors import NotFound, NotPermitted
from services.cases.core import access_log, clerk_reach
from services.cases.core import store as cases
from services.cases.core.holdings.domain import Holder
from services.cases.core.holdings.index import read_numbers
from services.cases.core.holdings.queries import list_case_numbers
from services.cases.core.holdings.subject import load_subject
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity.closed_accounts import list_closed_holders
from services.cases.documents.results import domain, store, succession_store, value_blind_index
from services.cases.documents.results.account_merge import reconcile_certificates
from services.cases.documents.results.domain import Content, Result
from services.cases.documents.results.queries import describe_held
from services.cases.rules.case_number import filing_day
from services.cases.rules.workflow import roles

_MOVE: Final = text("UPDATE results SET holder = :account WHERE id = CAST(:id AS uuid)")


def find_earlier_certificates(tx: Transaction, account: Mapping[str, Any], code: str = "") -> list[HeldCertificate]:
    """Return the visitor's valid certificates that closed accounts have.

    `account` is the response of `identity.get_known_facts`. `code` is the verification code of a certificate that the
    ID number does not find. Raise `NotPermitted`.
    """
    return [describe_held(tx, result, content) for result, content in _find(tx, account, code)]


def transfer_certificate(tx: Transaction, number: str, account: Mapping[str, Any], code: str) -> None:
    """Give the certificate of the case `number` to the visitor's account. Raise `NotPermitted` or `NotFound`."""
    _require_seen_in_person(tx)
    case = cases.lock_case(tx.session, number)
    found = [result for result, _ in _find(tx, account, code) if result.number == number]
    if case is None or not found:
        raise NotFound("certificate", number[:64])
    (result,) = found
    succession_store.lock_certificates(tx.session, tx.actor.subject, result.paper)
    tx.session.execute(_MOVE, {"id": result.id, "account": tx.actor.subject})
    # the hashes are made for one holder
    value_blind_index.clear(tx.session, result.id)
    reconcile_certificates(tx, tx.actor.subject)
    # as in any visit, so that the clerk can print the certificate, or hand over a paper that was never collected
    clerk_reach.remember_lookup(tx.session, tx.acting_as(roles.clerk_at(tx.actor)).actor, [case], tx.now)
    access_log.log_access(tx, replace(case, applicant=tx.actor.subject), access.RESULT)


def _require_seen_in_person(tx: Transaction) -> None:
    actor = tx.actor
    is_own_visit = roles.is_clerk_at_counter(actor) and actor.visitor is None and not actor.is_absent
    if not is_own_visit or actor.act == actor.subject or not {"id-number", "counter"} <= set(actor.checks):
        raise NotPermitted("transfer_certificate")


def _find(tx: Transaction, account: Mapping[str, Any], code: str) -> list[tuple[Result, Content]]:
    _require_seen_in_person(tx)
    id_numbers = tuple(number for _, number in account.get("documents", ()))
    numbers = list_case_numbers(tx, Holder(id_numbers=id_numbers))
    shown = store.find_by_code(tx.session, tx.ciphers.results, store.hash_code(code)) if code else None
    if shown is not None:
        numbers.add(shown[0].number)
    closed = list_closed_holders(tx, numbers)
    found = []
    for result, content in store.list_of_cases(tx.session, tx.ciphers.results, sorted(numbers)):
        if result.holder not in closed:
            continue
        is_shown = shown is not None and shown[0].id == result.id
        if _can_move(tx, result) and _names_visitor(tx, result, account["name"], id_numbers, is_shown=is_shown):
            found.append((result, content))
    return found


def _can_move(tx: Transaction, result: Result) -> bool:
    if result.form != domain.CERTIFICATE or result.holder == tx.actor.subject or is_company(result.holder):
        return False
    return result.status_on(filing_day(tx.now)) == domain.VALID


def _names_visitor(tx: Transaction, result: Result, name: str, id_numbers: tuple[str, ...], *, is_shown: bool) -> bool:
    """A name alone is enough only if the application has no ID number, and the visitor has the certificate's code."""
    subject = load_subject(tx, result.number)
    if stated := read_numbers(tx.catalogue, subject.item, subject.answers).own:
        return not set(stated).isdisjoint(id_numbers)
    applicant = subject.form_applicant
    return is_shown and applicant is not None and is_same_name(applicant.name, name)
