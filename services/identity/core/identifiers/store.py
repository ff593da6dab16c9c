"""Loads and saves identifiers, such as ID numbers and phone numbers. They are encrypted in the database (see the module
`vault`), but functions take and return them as plaintext."""

from __future__ import annotations

import logging
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import Table, bindparam, delete, func, insert, select, text, tuple_, update
from sqlalchemy.dialects.postgresql import insert as upsert

from chassis.db.database import Session
from services.identity.core import tables as identity_tables
from services.identity.core.assurance import REGISTRY
from services.identity.core.encryption import DecryptionError
from services.identity.core.identifiers.domain import DOCUMENTS, EMAIL, PHONE, Particulars
from services.identity.core.identifiers.tables import assurance_changes, identifiers
from services.identity.core.identifiers.vault import Vault

log = logging.getLogger(__name__)

ReplaceIndexes = Callable[[Session, Mapping[bytes, bytes]], None]
"""A function that replaces blind indexes of identifiers. It gets a map from the old hashes to the new ones."""

_HASH_BYTES = 8

_ROW = identifiers.c
_ENCRYPTED = (_ROW.subject, _ROW.kind, _ROW.sealed, _ROW.key_id)

# these statements are built once, because every sign-in and many pages run them. SQLAlchemy takes longer to build them
# than PostgreSQL takes to run them
_LIST = select(*_ENCRYPTED).where(_ROW.subject == bindparam("of"))
_LIST_CONFIRMED = select(_ROW.kind, _ROW.confirmed_at).where(
    _ROW.subject == bindparam("of"), _ROW.confirmed_at.is_not(None)
)
_GET_CONFIRMED = _LIST.where(_ROW.kind == bindparam("this"), _ROW.confirmed_at.is_not(None))
_GET_ADDRESS = _LIST.add_columns(_ROW.confirmed_at).where(_ROW.kind == bindparam("this"))
# lock the rows always in the same order, so that two calls cannot deadlock
_MARK_UNREACHABLE = text(
    """
    WITH wrong AS (
        SELECT i.subject FROM identifiers AS i
        JOIN unnest(CAST(:subjects AS text[]), CAST(:times AS timestamptz[])) AS mail (subject, written_at)
            ON mail.subject = i.subject AND (i.confirmed_at IS NULL OR i.confirmed_at <= mail.written_at)
        WHERE i.kind = :kind AND i.unreachable_at IS NULL
        ORDER BY i.subject FOR UPDATE OF i
    )
    UPDATE identifiers SET unreachable_at = :now
    WHERE kind = :kind AND subject IN (SELECT subject FROM wrong)
    """
)


@dataclass(frozen=True, slots=True)
class Address:
    """A phone number or an email address of a person. `is_confirmed` says whether the person has proved with a code
    that it is theirs."""

    value: str
    is_confirmed: bool


def save(
    session: Session, vault: Vault, subject: str, particulars: Particulars, confirmed_at: datetime | None = None
) -> None:
    """Save identifiers of an account. They must be in the spelling of `domain.normalize`, and replace earlier ones of
    the same kind.

    With `confirmed_at` they are saved as confirmed. If another account has confirmed one of them, this raises
    `IntegrityError`, so call `is_free` first.
    """
    for kind, value in particulars.items():
        row = _encrypt_row(vault, subject, kind, value)
        save_encrypted(session, row | {"confirmed_at": confirmed_at, "unreachable_at": None})


def save_encrypted(session: Session, row: dict[str, Any]) -> None:
    """Save an identifier that is encrypted already. It replaces the account's earlier one of the same kind."""
    session.execute(upsert(identifiers).values(row).on_conflict_do_update(index_elements=["subject", "kind"], set_=row))


def add_unconfirmed_documents(session: Session, vault: Vault, documents: Mapping[str, tuple[str, str]]) -> None:
    """Save the identity documents of new accounts. `documents` has the kind and the number for each subject."""
    rows = [_encrypt_row(vault, subject, kind, number) for subject, (kind, number) in documents.items()]
    session.execute(insert(identifiers), rows)


def _encrypt_row(vault: Vault, subject: str, kind: str, value: str) -> dict[str, Any]:
    encrypted = vault.encrypt(subject, kind, value)
    return {
        "subject": subject,
        "kind": kind,
        "sealed": encrypted.sealed,
        "blind_index": encrypted.index,
        "key_id": encrypted.key_id,
    }


def save_document(
    session: Session, vault: Vault, subject: str, document: tuple[str, str], confirmed_at: datetime | None = None
) -> None:
    """Save the number of an identity document. It replaces all documents of the account that are not confirmed, of any
    kind."""
    row = identifiers.c
    unconfirmed = (row.subject == subject, row.kind.in_(DOCUMENTS), row.confirmed_at.is_(None))
    session.execute(delete(identifiers).where(*unconfirmed))
    save(session, vault, subject, Particulars(**dict([document])), confirmed_at)


def is_free(session: Session, vault: Vault, subject: str, kind: str, value: str) -> bool:
    """Return whether no other account has confirmed this identifier. The result stays true until the transaction ends.

    A unique index in the database cannot make sure of this during key rotation: the same value may then be stored under
    an old and a new hash. So a lock lets only one transaction at a time confirm a value.
    """
    indexes = vault.indexes(kind, value)
    session.execute(select(func.pg_advisory_xact_lock(int.from_bytes(min(indexes)[:_HASH_BYTES], signed=True))))
    holder = find(session, vault, kind, value)
    return holder is None or holder == subject


def find(session: Session, vault: Vault, kind: str, value: str) -> str | None:
    """Return the account that has confirmed this identifier, or None. `value` must be in the spelling of
    `domain.normalize`.

    Accounts that have not confirmed it are not found, because anybody can enter any number or address.
    """
    row = identifiers.c
    held = (row.kind == kind, row.blind_index.in_(vault.indexes(kind, value)), row.confirmed_at.is_not(None))
    return session.execute(select(row.subject).where(*held)).scalar()


def list_claims(session: Session, vault: Vault, identifier: tuple[str, str], limit: int) -> list[str]:
    """Return accounts that have entered this identifier without confirming it."""
    entered = (
        _ROW.kind == identifier[0],
        _ROW.blind_index.in_(vault.indexes(*identifier)),
        _ROW.confirmed_at.is_(None),
    )
    return list(session.execute(select(_ROW.subject).where(*entered).order_by(_ROW.subject).limit(limit)).scalars())


def find_holders(session: Session, vault: Vault, values: Collection[tuple[str, str]]) -> dict[tuple[str, str], str]:
    """Return the accounts that have confirmed these identifiers, by (kind, value). This is `find` for many values in
    one statement. Values that no account has confirmed are left out."""
    by_index = {(kind, index): (kind, value) for kind, value in values for index in vault.indexes(kind, value)}
    row = identifiers.c
    among = tuple_(row.kind, row.blind_index).in_(list(by_index))
    held = select(row.kind, row.blind_index, row.subject).where(among, row.confirmed_at.is_not(None))
    rows = session.execute(held).all() if by_index else ()
    return {by_index[found.kind, bytes(found.blind_index)]: found.subject for found in rows}


def decrypt_particulars(session: Session, vault: Vault, subject: str) -> Particulars:
    """Return all identifiers of one person, decrypted."""
    rows = session.execute(_LIST, {"of": subject}).all()
    return Particulars(**{row.kind: decrypt_row(vault, row) for row in rows})


def list_confirmed(session: Session, subject: str) -> dict[str, datetime]:
    """Return which kinds of identifiers the person has confirmed, and since when. The values themselves are not
    decrypted."""
    return {found.kind: found.confirmed_at for found in session.execute(_LIST_CONFIRMED, {"of": subject})}


def decrypt_documents(session: Session, vault: Vault, subject: str) -> list[str]:
    """Return the numbers of the person's identity documents, also those that are not confirmed."""
    rows = session.execute(
        select(*_ENCRYPTED).where(identifiers.c.subject == subject, identifiers.c.kind.in_(DOCUMENTS))
    )
    return [value for found in rows if (value := decrypt_row(vault, found))]


def list_confirmed_documents(session: Session, vault: Vault, subject: str) -> list[tuple[str, str]]:
    """Return the kind and the number of each identity document that the person has confirmed."""
    confirmed = _LIST.where(_ROW.kind.in_(DOCUMENTS), _ROW.confirmed_at.is_not(None))
    rows = session.execute(confirmed, {"of": subject})
    return [(found.kind, value) for found in rows if (value := decrypt_row(vault, found))]


def get_confirmed(session: Session, vault: Vault, subject: str, kind: str) -> str | None:
    """Return the person's identifier of this kind if a code, a register or a clerk has confirmed it, otherwise None."""
    found = session.execute(_GET_CONFIRMED, {"of": subject, "this": kind}).first()
    return decrypt_row(vault, found) if found else None


def get_address(session: Session, vault: Vault, subject: str, kind: str) -> Address | None:
    """Return the person's phone number or email address, also if it is not confirmed. Return None if there is none."""
    found = session.execute(_GET_ADDRESS, {"of": subject, "this": kind}).first()
    if found is None:
        return None
    value = decrypt_row(vault, found)
    return Address(value, found.confirmed_at is not None) if value else None


def remove_identifier(session: Session, subject: str, kind: str) -> None:
    session.execute(delete(identifiers).where(_ROW.subject == subject, _ROW.kind == kind))


def mark_unreachable(session: Session, bounces: Collection[tuple[str, datetime]], now: datetime) -> None:
    """Mark email addresses. Each bounce has the account, and the time when its email was written."""
    values = {"subjects": [subject for subject, _ in bounces], "times": [at for _, at in bounces]}
    session.execute(_MARK_UNREACHABLE, values | {"kind": EMAIL, "now": now})


def remove(session: Session, subject: str) -> None:
    session.execute(delete(identifiers).where(identifiers.c.subject == subject))


def reencrypt(
    session: Session,
    vault: Vault,
    table: Table,
    after: tuple[Any, ...] | None,
    limit: int,
    replace_indexes: ReplaceIndexes,
) -> tuple[int, int, tuple[Any, ...] | None]:
    """Re-encrypt a batch of rows that were not encrypted with the current key. They are locked until the transaction
    ends, so that no change is lost.

    `table` is `identifiers`, or a table with copies of its rows. `after` is the primary key of the last row of the
    batch before. `replace_indexes` is called with the old and the new hashes, for tables that have only the hash.
    Return how many rows were re-encrypted, how many could not be decrypted, and the `after` for the next batch.
    """
    row, key = table.c, tuple(table.primary_key)
    old = select(row.subject, row.kind, row.sealed, row.key_id, row.blind_index, *key).where(row.key_id != vault.key_id)
    old = old if after is None else old.where(tuple_(*key) > after)
    rows = session.execute(old.order_by(*key).limit(limit).with_for_update()).all()
    # do not log each value that cannot be decrypted, but only count them, because there may be millions
    decrypted, indexes = [(found, try_to_decrypt(vault, found)) for found in rows], dict[bytes, bytes]()
    for found, value in decrypted:
        if value is not None:
            encrypted = vault.encrypt(found.subject, found.kind, value)
            values = {"sealed": encrypted.sealed, "blind_index": encrypted.index, "key_id": encrypted.key_id}
            this = [column == found._mapping[column] for column in key]
            session.execute(update(table).where(*this).values(values))
            indexes[bytes(found.blind_index)] = encrypted.index
    replace_indexes(session, indexes)
    done = sum(value is not None for _, value in decrypted)
    return done, len(rows) - done, tuple(rows[-1]._mapping[column] for column in key) if rows else None


def raise_level(session: Session, subject: str, level: int, method: str, by: str | None, now: datetime) -> bool:
    """Raise the level of assurance of an account, which says how well the person's identity was checked. Return False
    and change nothing if the account already has this level or a higher one."""
    account = identity_tables.accounts.c
    raised = _account_of(subject).where(account.assurance < level).values(assurance=level)
    if session.execute(raised.returning(account.subject)).first() is None:
        return False
    record_level(session, [subject], level, method, by, now)
    return True


def record_level(
    session: Session, subjects: Collection[str], level: int, method: str, by: str | None, now: datetime
) -> None:
    """Record who has given these accounts their level of assurance, and how."""
    change = {"level": level, "method": method, "by": by, "at": now}
    session.execute(insert(assurance_changes), [{"subject": subject} | change for subject in subjects])


def has_verified_by_registry(session: Session) -> bool:
    by_registry = select(assurance_changes.c.id).where(assurance_changes.c.method == REGISTRY)
    return bool(session.execute(select(by_registry.exists())).scalar_one())


def list_levels(session: Session, subject: str) -> list[Any]:
    """Return when the account's level of assurance was raised, the first time first. Each entry has `level`, `method`,
    `by` and `at`."""
    change = assurance_changes.c
    found = select(change.level, change.method, change.by, change.at).where(change.subject == subject)
    return list(session.execute(found.order_by(change.id)))


def decrypt_row(vault: Vault, row: Any) -> str | None:
    """Return the decrypted identifier of a row, or None if it cannot be decrypted. The row must have `subject`, `kind`,
    `sealed` and `key_id`."""
    value = try_to_decrypt(vault, row)
    if value is None:
        # log this but raise no error, because the platform can work without the value
        log.error(
            "the %s of an account was encrypted with another ONEHALL_COOKIE_KEY: set that one as "
            "ONEHALL_OTHER_COOKIE_KEY",
            row.kind,
        )
    return value


def try_to_decrypt(vault: Vault, row: Any) -> str | None:
    try:
        return vault.decrypt(row.subject, row.kind, row.sealed, row.key_id)
    except DecryptionError:
        return None


def _account_of(subject: str) -> Any:
    return update(identity_tables.accounts).where(identity_tables.accounts.c.subject == subject)


def list_phones(session: Session, vault: Vault, subjects: Sequence[str]) -> dict[str, str]:
    """Return the confirmed phone numbers of these people, by account. People without one are left out."""
    row = identifiers.c
    held = select(row.subject, row.kind, row.sealed, row.key_id).where(
        row.subject.in_(subjects), row.kind == PHONE, row.confirmed_at.is_not(None)
    )
    rows = session.execute(held).all() if subjects else ()
    return {row.subject: number for row in rows if (number := decrypt_row(vault, row))}
