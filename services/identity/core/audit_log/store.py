"""Loads and appends entries of the audit log."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict, fields
from datetime import datetime
from typing import Any, Literal

from sqlalchemy import Row, bindparam, delete, func, insert, select, text, tuple_
from sqlalchemy.dialects.postgresql import insert as upsert

from chassis.db.database import Session
from onehall.contracts import access
from services.identity.core import tables as identity_tables
from services.identity.core.audit_log.domain import Cut, DataAccess, Entry, Link
from services.identity.core.audit_log.tables import cuts, entries, head, reports

_CHAIN_LOCK, _CUT_LOCK = 7_251_003, 7_251_004
"""The numbers of two advisory locks in PostgreSQL. They let only one process at a time give hashes to new entries, and
only one remove old entries."""

_ENTRY = (entries.c.id, entries.c.at, *(entries.c[field.name] for field in fields(DataAccess)))
_LOCK = text("SELECT pg_try_advisory_xact_lock(:lock)")
_UNCHAINED = (
    select(*_ENTRY).where(entries.c.hash.is_(None)).order_by(entries.c.at, entries.c.id).limit(bindparam("row_limit"))
)
_SAVE_LINKS = text(
    """
    UPDATE access_log SET position = sealed.position, hash = sealed.hash
    FROM unnest(CAST(:ids AS uuid[]), CAST(:positions AS bigint[]), CAST(:hashes AS bytea[]))
        AS sealed (id, position, hash)
    WHERE access_log.id = sealed.id
    """
)
_CHAINED_AFTER = (
    select(entries.c.position, entries.c.hash, *_ENTRY)
    .where(entries.c.position > bindparam("after"))
    .order_by(entries.c.position)
    .limit(bindparam("row_limit"))
)


def append(session: Session, new: Sequence[Entry]) -> None:
    """Add entries to the access log. If an entry with this id exists, it stays as it is."""
    if new:
        rows = [asdict(entry.data_access) | {"id": entry.id, "at": entry.at} for entry in new]
        session.execute(upsert(entries).on_conflict_do_nothing(index_elements=["id"]), rows)


def list_of(
    session: Session, account: str, number: str | None, before: tuple[datetime, str] | None, limit: int
) -> list[Row[Any]]:
    """Return the entries of the access log about this account, the newest first. Each has the name of the client that
    was used. If a person acted for the owner with their permission, the entry has this person's name, too."""
    client, person = identity_tables.clients, identity_tables.accounts
    joined = entries.outerjoin(client, client.c.id == entries.c.client)
    joined = joined.outerjoin(person, (person.c.subject == entries.c.viewer) & (entries.c.role == "agent"))
    found = select(*_ENTRY, client.c.name.label("client_name"), person.c.name.label("agent_name")).select_from(joined)
    found = found.where(entries.c.account.in_(list_accounts_of(session, account)))
    # this list says who has accessed the person's data, and daily sign-ins would bury that
    found = found.where(entries.c.what.not_in(access.SIGN_INS))
    if number is not None:
        found = found.where(entries.c.number == number)
    if before is not None:
        found = found.where(tuple_(entries.c.at, entries.c.id) < before)
    return list(session.execute(found.order_by(entries.c.at.desc(), entries.c.id.desc()).limit(limit)))


def list_accounts_of(session: Session, account: str) -> list[str]:
    """Return this account, and earlier accounts of the same person that were merged into it. Entries in the access log
    about those still have the earlier accounts' ids."""
    person = identity_tables.accounts.c
    return [account, *session.execute(select(person.subject).where(person.joined_to == account)).scalars()]


def list_changes(
    session: Session, what: Literal["staff", "account"], before: tuple[datetime, str] | None, limit: int
) -> list[Row[Any]]:
    """Return changes to accounts from the access log, the newest first, with the user names of the account and of the
    person who changed it."""
    person, author = identity_tables.accounts.alias("person"), identity_tables.accounts.alias("hand")
    joined = entries.outerjoin(person, person.c.subject == entries.c.account)
    joined = joined.outerjoin(author, author.c.subject == entries.c.viewer)
    found = select(*_ENTRY, person.c.username, author.c.username.label("by")).select_from(joined)
    found = found.where(entries.c.what == what)
    if before is not None:
        found = found.where(tuple_(entries.c.at, entries.c.id) < before)
    return list(session.execute(found.order_by(entries.c.at.desc(), entries.c.id.desc()).limit(limit)))


def try_lock(session: Session) -> bool:
    """Try to get the lock for giving hashes to new entries of the access log. The transaction holds it until its end.
    Return False if another process has the lock."""
    return bool(session.execute(_LOCK, {"lock": _CHAIN_LOCK}).scalar_one())


def try_lock_cuts(session: Session) -> bool:
    """Try to get the lock for removing old entries from the access log. Return False if another process has it."""
    return bool(session.execute(_LOCK, {"lock": _CUT_LOCK}).scalar_one())


def load_unchained(session: Session, limit: int) -> list[Entry]:
    return [_entry_of(row) for row in session.execute(_UNCHAINED, {"row_limit": limit})]


def save_links(session: Session, ids: Sequence[str], links: Sequence[Link]) -> None:
    positions, hashes = [link.position for link in links], [link.hash for link in links]
    session.execute(_SAVE_LINKS, {"ids": list(ids), "positions": positions, "hashes": hashes})


def load_chained(session: Session, after: int, limit: int) -> list[tuple[Link, Entry]]:
    rows = session.execute(_CHAINED_AFTER, {"after": after, "row_limit": limit})
    return [(Link(position, bytes(digest or b"")), _entry_of(entry)) for position, digest, *entry in rows]


def load_head(session: Session) -> tuple[bytes | None, int]:
    """Return the encrypted record of the access log's last hash, and the last position that any entry has or had. Both
    are read in one statement, so that they are consistent."""
    encrypted = select(head.c.sealed).scalar_subquery()
    last_stored = select(func.max(entries.c.position)).scalar_subquery()
    last = func.greatest(last_stored, select(func.max(cuts.c.last)).scalar_subquery())
    row = session.execute(select(encrypted.label("sealed"), last.label("last"))).one()
    return (bytes(row.sealed) if row.sealed is not None else None), row.last or 0


def save_head(session: Session, encrypted: bytes) -> None:
    row = {"is_only": True, "sealed": encrypted}
    session.execute(upsert(head).values(row).on_conflict_do_update(index_elements=["is_only"], set_=row))


def count_unchained(session: Session) -> int:
    return int(session.execute(select(func.count()).where(entries.c.hash.is_(None))).scalar_one())


def load_cuts(session: Session) -> list[tuple[Cut, bytes]]:
    """Return the records of all removals of old entries, the first one first. Each comes with its encrypted digest."""
    return [_cut_of(row) for row in session.execute(select(cuts).order_by(cuts.c.number))]


def load_newest_cut(session: Session) -> tuple[Cut, bytes] | None:
    row = session.execute(select(cuts).order_by(cuts.c.number.desc()).limit(1)).first()
    return _cut_of(row) if row is not None else None


def cut_off(session: Session, cut: Cut, encrypted: bytes) -> None:
    """Save the record of a removal, and then delete the old entries from the access log. The order matters, because the
    database refuses to delete entries without such a record. Citizens' reports about these entries are deleted, too."""
    row = {name: value for name, value in asdict(cut).items() if name != "last"}
    row |= {"last": cut.last.position, "hash": cut.last.hash, "sealed": encrypted}
    session.execute(insert(cuts).values(row))
    old = entries.c.position <= cut.last.position
    session.execute(delete(reports).where(reports.c.entry.in_(select(entries.c.id).where(old))))
    session.execute(delete(entries).where(old))


def _cut_of(row: Any) -> tuple[Cut, bytes]:
    last = Link(row.last, bytes(row.hash))
    return Cut(row.number, row.first, last, row.before, row.cut_at, bytes(row.digest)), bytes(row.sealed)


def _entry_of(row: Sequence[Any]) -> Entry:
    """`row` has the columns `_ENTRY`."""
    entry_id, at, *data_access = row
    return Entry(entry_id, at, DataAccess(*data_access))
