"""Account matching: guesses whether somebody who comes from an upstream for the first time has an account already,
although no account has confirmed their ID number. They are asked first, because only a clerk or an operator can merge
two accounts.

A guess opens nothing: the person signs in to the account with all its factors.
"""

from __future__ import annotations

from onehall.contracts.identity_documents import is_renewable
from services.identity.authentication.upstreams.base import Person
from services.identity.authentication.upstreams.domain import NOT_FOR
from services.identity.authentication.upstreams.encrypted_response import UpstreamResponse
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import EMAIL, PHONE, normalize
from services.identity.core.transaction import Transaction
from services.identity.people.account_recovery.store import get_account_with_password
from services.identity.people.staff import role_mapping_store
from services.identity.people.staff.store import has_member_named

NUMBER, STAFF = "number", "staff"
_MAX_CLAIMS = 5
"""How many accounts that have entered the same ID number are checked. Anybody can enter any number."""


def find_match(tx: Transaction, person: Person, document: tuple[str, str] | None) -> str | None:
    """Return what the person has in common with an account that they could connect: `phone`, `email`, or an unconfirmed
    ID `number`. The upstream has verified these, so the person learns nothing about other people's."""
    session, vault = tx.session, tx.keys.vault
    for kind, address in ((PHONE, person.phone), (EMAIL, person.email)):
        value = normalize(kind, address) if address else None
        holder = persons.find(session, vault, kind, value) if value else None
        if holder is not None and _can_connect(tx, holder, document):
            return kind
    claims = persons.list_claims(session, vault, document, _MAX_CLAIMS) if document else []
    return NUMBER if any(_can_connect(tx, subject, document) for subject in claims) else None


def may_be_staff(tx: Transaction, response: UpstreamResponse) -> bool:
    """Return whether the person may have an account for their work, which seldom has an ID number or a phone number:
    their groups give roles, or a member of staff has their name."""
    person, office = response.person, role_mapping_store.get(tx.session, response.upstream)
    if office is not None and office.rules.post_of(tuple(sorted(person.groups))).roles:
        return True
    # with a name that people choose themselves, they could find out who works here
    is_checked = office is not None or person.document is not None
    return is_checked and has_member_named(tx.session, person.name, without=NOT_FOR)


def has_same_number(tx: Transaction, subject: str, document: tuple[str, str]) -> bool:
    """Return whether the document fits the account: it has no confirmed number of this kind, or one that may belong to
    the same person."""
    kind, number = document
    known = persons.get_confirmed(tx.session, tx.keys.vault, subject, kind)
    return known is None or is_renewable(kind, known, number)


def _can_connect(tx: Transaction, subject: str, document: tuple[str, str] | None) -> bool:
    account = get_account_with_password(tx.session, subject)
    if account is None or not set(account.roles).isdisjoint(NOT_FOR):
        return False
    return document is None or has_same_number(tx, subject, document)
