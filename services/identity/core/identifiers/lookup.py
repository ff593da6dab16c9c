"""Account lookup by what somebody typed in: a phone number, an email address, an ID number or a user name."""

from __future__ import annotations

import unicodedata
from dataclasses import dataclass
from typing import Any

from sqlalchemy import and_, false, literal, or_, select

from chassis.db.database import Session
from onehall.contracts.errors import Fault
from services.identity.core import tables
from services.identity.core.accounts.domain import normalize_username
from services.identity.core.identifiers.domain import EMAIL, ID_NUMBER, KINDS, PHONE, Particulars, index_key, normalize
from services.identity.core.identifiers.tables import identifiers
from services.identity.core.identifiers.vault import Vault
from services.identity.core.store import IS_OPEN

_ACCOUNT = tables.accounts.c
_HOLDER, _NAMED = 0, 1
_SHOWN = (_ACCOUNT.subject, _ACCOUNT.username, _ACCOUNT.roles, _ACCOUNT.password_hash)


@dataclass(frozen=True, slots=True)
class Person:
    """A person who was found by what somebody typed in.

    `is_open` means that the account is neither closed nor disabled. `is_holder` means that the text is a confirmed
    number or address of the person, and not just their user name.
    """

    subject: str
    username: str
    roles: tuple[str, ...]
    password_hash: str | None
    is_open: bool
    is_holder: bool


def list_named(session: Session, vault: Vault, entered: str) -> list[Person]:
    """Return the people whom the text `entered` may mean. First comes the person who has confirmed it as their number
    or address, and then the account with this user name.

    There are two only if somebody once chose another person's number or address as their user name. This is always one
    statement, so that it takes the same time for every text.
    """
    held = [(kind, value) for kind in KINDS if (value := normalize(kind, entered))]
    row = identifiers.c
    is_theirs = [and_(row.kind == kind, row.blind_index.in_(vault.indexes(kind, value))) for kind, value in held]
    by_what_is_theirs = (
        _select(_HOLDER)
        .join(identifiers, row.subject == _ACCOUNT.subject)
        .where(row.confirmed_at.is_not(None), or_(false(), *is_theirs))
    )
    by_user_name = _select(_NAMED).where(_ACCOUNT.username == (normalize_username(entered) or ""))
    persons: dict[str, Person] = {}
    for found in session.execute(by_what_is_theirs.union_all(by_user_name).order_by("place", "subject")):
        # list a person only once, even if their own address is also their user name
        persons.setdefault(found.subject, _person(found))
    return list(persons.values())


def find(session: Session, vault: Vault, entered: str) -> str | None:
    """Return the account of the person whom the text `entered` means, if there is no password that would show which of
    two people it is. Return None if nobody is found.

    An ID number or a phone number only finds the person who has confirmed it, never an account with this user name.
    """
    persons = [person for person in list_named(session, vault, entered) if person.is_open]
    is_number = any(normalize(kind, entered) for kind in (ID_NUMBER, PHONE))
    return next((person.subject for person in persons if person.is_holder or not is_number), None)


def _select(rank: int) -> Any:
    return select(*_SHOWN, and_(*IS_OPEN).label("is_open"), literal(rank).label("place"))


def _person(row: Any) -> Person:
    return Person(row.subject, row.username, tuple(row.roles), row.password_hash, row.is_open, row.place == _HOLDER)


def canonical(entered: str) -> str:
    """Return the same text for all spellings of a user name, number or address. So nobody gets around a rate limit by
    typing it in another way."""
    for kind in KINDS:
        value = normalize(kind, entered)
        if value is not None:
            return index_key(kind, value)
    return unicodedata.normalize("NFKC", entered).casefold().strip()


def username_errors(username: str, own: Particulars) -> list[Fault]:
    """Return a validation error if the user name looks like an ID number, a phone number or an email address that is
    not the person's own."""
    own_keys = {index_key(kind, value) for kind, value in own.items()}
    # a user name that looks like the number of another document is allowed, because some have eight digits, like the
    # numbers that employers give their staff
    is_address = any(normalize(kind, username) for kind in (ID_NUMBER, PHONE, EMAIL))
    is_anothers = is_address and canonical(username) not in own_keys
    return [Fault(pointer="/username", rule="not", value="address")] if is_anothers else []
