"""Identity verification: raises the level of assurance of an account, which says how well the person's identity was
checked. The population register can check it, or a clerk who has seen the person's card."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Any

from sqlalchemy import func, insert, select, update

from chassis.db.database import Session
from chassis.domain.name_comparison import is_same_name
from chassis.domain.silent_sign_in import require_usual_sign_in
from chassis.messaging import outbox
from onehall.contracts import access, typed
from onehall.contracts.errors import Fault, InvalidInput, NotFound, NotPermitted, TooManyAttempts
from onehall.contracts.events import AccountRenamed
from services.identity.authentication.counter_presence import enumeration_limit
from services.identity.authentication.counter_presence.domain import CLERK, mask_name, require_clerk
from services.identity.authentication.counter_presence.store import has_given_code, is_served
from services.identity.core import store as identity_store
from services.identity.core.accounts.domain import Account
from services.identity.core.assurance import CHECKED, COUNTER, IN_PERSON, REGISTRY
from services.identity.core.audit_log.commands import record_access, record_action
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.identifiers import lookup, store
from services.identity.core.identifiers.domain import ID_NUMBER, mask, require_document
from services.identity.core.transaction import Call, Transaction
from services.identity.people.persons import account_merge
from services.identity.people.persons.contact_in_use_notices import notify_holder
from services.identity.people.persons.encrypted_registry_requests import RegistryRequest
from services.identity.people.persons.id_documents import name_errors
from services.identity.people.persons.registry_client import Outcome
from services.identity.people.persons.tables import registry_checks

MAX_CHECKS = 5
DAY = timedelta(days=1)
"""The time within which the population register can be asked about one account `MAX_CHECKS` times. This is enough for
people who mistype, but too little to try out numbers or names."""

RENAMED = "renamed-at-counter"

_COUNTED = (None, Outcome.MATCH, Outcome.NO_MATCH)
_NO_CODE = Fault(pointer="/username", rule="phoneCode", value=True)
_OTHER_NAME = Fault(pointer="/name", rule="same", value="account")


def get_assurance(tx: Transaction) -> dict[str, Any]:
    """Return how well the caller's identity was checked: the `level`, and when and how it was raised (`changes`, with
    `level`, `method` and `at`).

    `name` is the person's name. `may_correct_name` says that they can change it with the next check.

    `documents` are all identity documents that the person has named, each with its `kind` and `number`. `id_number` is
    the number of the identity card, or None. The numbers are masked.
    """
    account = require_person(tx)
    particulars = store.decrypt_particulars(tx.session, tx.keys.vault, account.subject)
    number = particulars.id_number
    rises = store.list_levels(tx.session, account.subject)
    return {
        "level": account.assurance,
        "name": account.name,
        "may_correct_name": _may_correct_name(account),
        "id_number": mask(ID_NUMBER, number) if number else None,
        "documents": [{"kind": kind, "number": mask(kind, value)} for kind, value in particulars.documents],
        "changes": [{"level": row.level, "method": row.method, "at": row.at.isoformat()} for row in rises],
    }


def _may_correct_name(account: Account) -> bool:
    """Return whether the person may change their name: nobody has checked it yet, and no colleague knows them by it."""
    return account.assurance < CHECKED and not account.roles


def begin_check(tx: Transaction, entered: str | None, name: str | None = None) -> RegistryRequest:
    """Return what the population register must be asked, so that the caller's level of assurance can rise.

    `entered` is the number of the document. A person who has not named one before must give it, and can give another
    one as long as theirs is not confirmed. The same is true of the `name`. Raise `InvalidInput` with everything that is
    wrong, or `TooManyAttempts`.
    """
    # whoever holds the phone could confirm their own name and number for this account
    require_usual_sign_in(tx.actor)
    account = require_person(tx)
    name = account.name if name is None else typed.text(name)
    errors = name_errors(name) if name != account.name else []
    try:
        kind, number = _document(tx, account, entered)
    except InvalidInput as error:
        raise InvalidInput([*errors, *error.faults]) from error
    if errors:
        raise InvalidInput(errors)
    check = _count(tx, account.subject)
    if name != account.name:
        _correct_name(tx, account.subject, name)
    return RegistryRequest(name, kind, number, {"subject": account.subject, "check": check})


def _correct_name(tx: Transaction, subject: str, name: str) -> None:
    """Save the name that the person has typed now. The account must be locked, because its level of assurance may rise
    at the same moment."""
    if not _may_correct_name(_require_account(tx.session, subject)):
        raise NotPermitted("correct_name")
    identity_store.set_name(tx.session, subject, name)


def finish_check(tx: Transaction, question: RegistryRequest, outcome: Outcome) -> dict[str, Any]:
    """Save what the population register has answered. If the document belongs to the name, the level of assurance rises
    to 2. Return `{"outcome", "level"}`.

    The name may have been changed since the register was asked. The register has not checked the new name, so the
    outcome is then `no-match`.

    If another account has confirmed the number, the outcome is `no-match`, as for a wrong name, and the owner of that
    account is notified. Raise `NotPermitted` if somebody else has asked.
    """
    subject, check = question.about.get("subject"), question.about.get("check")
    if subject != require_person(tx).subject:
        raise NotPermitted("check_registry")
    identity_store.lock_account(tx.session, subject)
    if outcome is Outcome.MATCH and question.name != _require_account(tx.session, subject).name:
        outcome = Outcome.NO_MATCH
    if outcome is Outcome.MATCH and not _confirm(tx, subject, (question.kind, question.number)):
        outcome = Outcome.NO_MATCH
    tx.session.execute(update(registry_checks).where(registry_checks.c.id == check).values(outcome=outcome))
    if outcome is Outcome.MATCH:
        store.raise_level(tx.session, subject, CHECKED, REGISTRY, None, tx.now)
    return {"outcome": str(outcome), "level": _require_account(tx.session, subject).assurance}


def _document(tx: Transaction, account: Account, entered: str | None) -> tuple[str, str]:
    """Return the identity document to check. This is the confirmed one, if there is one. Otherwise it is the one that
    the person names now, or else one that they named before."""
    session, vault = tx.session, tx.keys.vault
    known = store.decrypt_particulars(session, vault, account.subject).documents
    confirmed = store.list_confirmed(session, account.subject)
    known.sort(key=lambda document: document[0] not in confirmed)
    if known and (known[0][0] in confirmed or not entered):
        return known[0]
    if not entered:
        raise InvalidInput([Fault(pointer="/id_number", rule="required", value=None)])
    document = require_document(entered)
    store.save_document(session, vault, account.subject, document)
    return document


def _count(tx: Transaction, subject: str) -> int:
    """Save that the population register will be asked about this account, and return the id of the new row. Raise
    `TooManyAttempts` if it was asked too often. Requests without a response do not count."""
    session, now = tx.session, tx.now
    identity_store.lock_account(session, subject)
    row = registry_checks.c
    counted = row.outcome.is_(None) | row.outcome.in_([str(outcome) for outcome in _COUNTED if outcome])
    recent = select(func.count(), func.min(row.asked_at)).where(
        row.subject == subject, row.asked_at > now - DAY, counted
    )
    count, oldest = session.execute(recent).one()
    if count >= MAX_CHECKS:
        raise TooManyAttempts(int((oldest + DAY - now).total_seconds()) + 1)
    added = insert(registry_checks).values(subject=subject, asked_at=now).returning(row.id)
    return int(session.execute(added).scalar_one())


def _confirm(tx: Transaction, subject: str, document: tuple[str, str]) -> bool:
    """Save the identity document as confirmed for this account. If another account has already confirmed it, notify the
    owner of that account, and return False."""
    session, vault = tx.session, tx.keys.vault
    if store.is_free(session, vault, subject, *document):
        store.save_document(session, vault, subject, document, confirmed_at=tx.now)
        return True
    holder = store.find(session, vault, *document)
    if holder is not None:
        notify_holder(tx, holder)
    return False


@dataclass(frozen=True, slots=True)
class ShownDocument:
    """The identity document that a clerk has seen. `previous` is an earlier document that it replaces, or None. `name`
    is the name on it. With `may_rename`, it replaces another name of the account."""

    document: tuple[str, str]
    previous: tuple[str, str] | None
    name: str
    may_rename: bool


def raise_at_counter(
    call: Call,
    named: str,
    id_number: str,
    former: str | None = None,
    name: str | None = None,
    rename: bool = False,
) -> dict[str, Any]:
    """Raise the account `named` to level of assurance 3, because a clerk has read the person's card. Return `{"name",
    "level", "joined", "renamed"}`. The name is masked.

    An account to which somebody can sign in may be an impostor's. Without a code from its phone, it gets only level 2,
    and nothing is merged into it. Its document is then confirmed, so the clerk can begin a recovery, which gives 3.

    `id_number` is the number of any identity document. If this document replaces one that the account has confirmed,
    `former` is the number of the old one, because a renewed passport has a new number. `joined` is true if the person
    had another account that was opened at a counter. It was merged into this one.

    The account must have the `name` on the card. With `rename`, this name replaces another one, but only if the account
    is proved to be the person's (`_is_proved_owner`): `named` may be mistyped, and then it names a stranger.

    Only a clerk at a hall may do this. Raise `NotPermitted` for others. Raise `InvalidInput` if a number is wrong or
    another account has confirmed it, or if the account may be a stranger's. Raise `NotFound` if there is no such
    account, if it is the clerk's own or that of a member of staff, or if it has confirmed other documents.

    Raise `TooManyAttempts` after too many of these errors, because they would show to whom a number belongs. They are
    counted together with unknown cards that the clerk reads.
    """
    require_clerk(call.actor)
    document = require_document(id_number)
    previous = require_document(former, "/former") if former else None
    shown = ShownDocument(document, previous, typed.text(name or ""), may_rename=rename)
    if errors := name_errors(shown.name):
        raise InvalidInput(errors)
    with call.transaction() as tx:
        enumeration_limit.count_unknown(tx)
        raised = _raise_at_counter(tx, named, shown)
        if isinstance(raised, dict):
            enumeration_limit.refund_unknown(tx)
    # raise the error after the transaction, because the count, the entry in the access log and the notice to the other
    # owner must be saved
    if not isinstance(raised, dict):
        raise raised
    return raised


def _raise_at_counter(tx: Transaction, named: str, shown: ShownDocument) -> dict[str, Any] | NotFound | InvalidInput:
    session, vault, actor = tx.session, tx.keys.vault, tx.actor
    account = identity_store.get_account(session, lookup.find(session, vault, named) or "")
    if account is None or account.subject == actor.subject or account.roles:
        return NotFound("person")
    record_access(tx, DataAccess.by(actor, account.subject, access.LOOK_UP, role=CLERK, purpose=access.COUNTER))
    confirmed = store.list_confirmed(session, account.subject)
    entered = store.decrypt_particulars(session, vault, account.subject).documents
    known_so_far = [document for document in entered if document[0] in confirmed]
    if known_so_far and not {shown.document, shown.previous} & {*known_so_far}:
        return NotFound("person")
    holder = store.find(session, vault, *shown.document)
    is_joined = holder not in (None, account.subject) and account_merge.can_merge(
        tx, str(holder), account, shown.document
    )
    has_other_name = not is_same_name(shown.name, account.name)
    is_renamed = has_other_name and shown.may_rename and _is_proved_owner(tx, account, shown, entered)
    # if another account keeps the document, say that instead, because the clerk then helps the person with that one
    is_taken = holder not in (None, account.subject) and not is_joined
    if has_other_name and not is_renamed and not is_taken:
        return InvalidInput([_OTHER_NAME])
    lacks_code = not _is_controlled_by_visitor(tx, account)
    if is_joined and lacks_code:
        return InvalidInput([_NO_CODE])
    if is_joined:
        account_merge.merge(tx, str(holder), account)
        account_merge.record_merge(tx, account.subject)
    elif shown.document not in known_so_far and not _confirm(tx, account.subject, shown.document):
        return InvalidInput([Fault(pointer="/id_number", rule="unique", value=None)])
    if is_renamed:
        account = _rename(tx, account, shown.name)
    level = CHECKED if lacks_code else IN_PERSON
    store.raise_level(session, account.subject, level, COUNTER, actor.subject, tx.now)
    is_followed = not lacks_code and account_merge.merge_unclaimed_at_counter(tx, shown.document, account.subject)
    return {
        "name": mask_name(account.name),
        "level": level,
        "joined": is_joined or is_followed,
        "renamed": is_renamed,
    }


def _is_controlled_by_visitor(tx: Transaction, account: Account) -> bool:
    if account.assurance >= IN_PERSON or identity_store.get_hash(tx.session, account.subject) is None:
        return True
    return has_given_code(tx.session, tx.actor.subject, account.subject, tx.now)


def _is_proved_owner(tx: Transaction, account: Account, shown: ShownDocument, entered: list[tuple[str, str]]) -> bool:
    """Return whether the account belongs to the person whose card the clerk sees, whatever its name: it has the number
    of the document, or the clerk has opened it with a code from the person's phone.

    Anybody can state a previous number. With another number and another name, the account would become a stranger's.
    """
    return shown.document in entered or is_served(tx.session, tx.actor.subject, account.subject, tx.now)


def _rename(tx: Transaction, account: Account, name: str) -> Account:
    subject = account.subject
    identity_store.set_name(tx.session, subject, name)
    change = DataAccess.by(tx.actor, subject, access.ACCOUNT, role=CLERK, purpose=access.COUNTER)
    record_action(tx, replace(change, detail=RENAMED))
    sequence = identity_store.next_sequence(tx.session, subject)
    outbox.add(tx.session, AccountRenamed(subject), sequence=sequence, actor=tx.actor)
    return replace(account, name=name)


def require_person(tx: Transaction) -> Account:
    """Return the account of the person who makes the call.

    Raise `NotPermitted` for machine clients, and for people who act for somebody else.
    """
    actor = tx.actor
    if not actor.subject or actor.subject == actor.client or actor.act is not None:
        raise NotPermitted("use_account")
    return _require_account(tx.session, actor.subject)


def _require_account(session: Session, subject: str) -> Account:
    account = identity_store.get_account(session, subject)
    if account is None:
        raise NotPermitted("use_account")
    return account
