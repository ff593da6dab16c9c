"""The account to which a case asks to be paid."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any, Literal

from chassis.domain.silent_sign_in import require_usual_sign_in
from onehall.contracts.identity_verification import Route
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.for_whom import store as for_whom_store
from services.cases.core.for_whom.domain import BankAccount, ForWhom
from services.cases.core.holdings.questions import list_account_questions
from services.cases.core.holdings.subject import Subject
from services.cases.core.origins import Origins, State
from services.cases.core.store import LoadedCase
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity import store as filers
from services.cases.documents.applicant_identity.filer import find_route
from services.cases.documents.results.account_holder import find_expected_holder


@dataclass(frozen=True, slots=True)
class Payee:
    account: BankAccount
    """A form's questions give it no holder."""
    entered_by: Route | None
    """None if that is unknown."""
    is_half_replaced: bool
    """Of bank and number, one is still prefilled from an earlier case, and the other is not."""
    expected_holder: str | None


def find_payee(tx: Transaction, item: ServiceItem, found: LoadedCase) -> Payee | None:
    """This costs no statement. `core.store.load_many_to_show` loads a batch of cases for it."""
    case = found.case
    stored = for_whom_store.decrypt(tx.ciphers.for_whom, case.number, found.for_whom)
    subject = Subject.of_case(item, found.form, found.differing, stored)
    account = subject.account
    if account is None:
        return None
    return Payee(
        account,
        entered_by=_find_author(tx, found, stored),
        is_half_replaced=is_half_replaced(item, found.prefilled),
        expected_holder=find_expected_holder(subject, found),
    )


def require_may_file(tx: Transaction, item: ServiceItem, form: Mapping[str, Any], for_whom: ForWhom) -> None:
    """Raise `SignInTooOld` if the application names an account after a silent sign-in."""
    if not tx.actor.is_silent:
        return
    if for_whom.account or any(form.get(name) for name in list_account_questions(item)):
        require_usual_sign_in(tx.actor)


def record_correction(tx: Transaction, number: str) -> None:
    """Raise `SignInTooOld` after a silent sign-in."""
    require_usual_sign_in(tx.actor)
    record_author(tx, number, find_route(tx.actor))


def record_author(tx: Transaction, number: str, author: Route | Literal["unknown"]) -> None:
    """A case without an answer gets no record, because the empty column means that nobody was asked."""
    stored = for_whom_store.load(tx.session, tx.ciphers.for_whom, number)
    if stored != ForWhom():
        for_whom_store.save(tx.session, tx.ciphers.for_whom, number, replace(stored, account_author=author))


def _find_author(tx: Transaction, found: LoadedCase, stored: ForWhom) -> Route | None:
    case = found.case
    if stored.account_author:
        return None if stored.account_author == "unknown" else stored.account_author
    if case.asked_at and not (stored.relation or stored.account):
        # a correction may have replaced the account unrecorded
        return None
    record = filers.decrypt(tx, case.joint or case.number, found.filer)
    return record["filer"]["route"] if record else None


def is_half_replaced(item: ServiceItem, prefilled: Origins) -> bool:
    states = {
        origin.state
        for name, origin in prefilled.items()
        if name in item.form.questions and item.form.questions[name].schema.get(facts.MARK) in facts.OF_PAYMENT
    }
    return states >= {State.KEPT, State.CHANGED}
