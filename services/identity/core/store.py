"""Loads and saves accounts and clients."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import asdict, fields
from datetime import datetime
from typing import Any

from sqlalchemy import bindparam, exists, func, insert, or_, select, text, update
from sqlalchemy.dialects.postgresql import insert as upsert

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from services.identity.core import tables
from services.identity.core.accounts.domain import Account
from services.identity.core.accounts.roles import Post
from services.identity.core.clients.domain import Client
from services.identity.core.password_hashing import INVITED_HASH

_OWNERS_LOCK = 7_251_002
"""The number of an advisory lock in PostgreSQL. `lock_owners` takes this lock."""

_ACCOUNT = [tables.accounts.c[field.name] for field in fields(Account)]
ACCOUNT_DETAILS = [column for column in _ACCOUNT if column.name != "subject"]
"""The columns that `account_of` needs to make an `Account`. Only `subject` is missing, because a query can take it from
another table."""

_CLIENT = [tables.clients.c[field.name] for field in fields(Client)]

IS_OPEN = (tables.accounts.c.closed_at.is_(None), tables.accounts.c.disabled_at.is_(None))
"""The SQL conditions that select open accounts, which are neither closed nor disabled. Only their owners can sign in,
and only their sessions and tokens are valid."""

IS_INVITED = (
    f"(accounts.password_hash IS NOT DISTINCT FROM '{INVITED_HASH}'"
    " AND NOT EXISTS (SELECT FROM upstream_links AS link WHERE link.subject = accounts.subject))"
)
"""The SQL condition that selects staff who have never been able to sign in."""

_GET_ACCOUNT = Prepared.of("account", select(*_ACCOUNT).where(tables.accounts.c.subject == bindparam("of"), *IS_OPEN))
_GET_CLIENT = Prepared.of("client", select(*_CLIENT).where(tables.clients.c.id == bindparam("of")))


def add_account(
    session: Session, account: Account, password_hash: str | None, now: datetime, *, sequence: int = 1
) -> bool:
    """Save a new account. Return False if the user name is already taken. `sequence` is that of the event which
    announces it, or 0 without one."""
    row = asdict(account) | {"password_hash": password_hash, "sequence": sequence, "registered_at": now}
    added = upsert(tables.accounts).values(row).on_conflict_do_nothing(index_elements=["username"])
    return session.execute(added.returning(tables.accounts.c.subject)).first() is not None


def add_unclaimed_accounts(session: Session, accounts: Sequence[Account], now: datetime) -> None:
    # nobody is notified of these accounts, because nobody uses them. So their first event will have the number 1
    beginning = {"sequence": 0, "registered_at": now, "password_hash": None}
    session.execute(insert(tables.accounts), [asdict(account) | beginning for account in accounts])


def get_account(session: Session, subject: str) -> Account | None:
    """Return the account with this permanent id. Return None if it does not exist, or is closed or disabled."""
    row = _GET_ACCOUNT.execute(session, {"of": subject}).first()
    return account_of(row) if row else None


def is_invited(session: Session, subject: str) -> bool:
    account = tables.accounts.c
    return (
        session.execute(select(account.subject).where(account.subject == subject, text(IS_INVITED))).first() is not None
    )


def list_locales(session: Session, subjects: Sequence[str]) -> dict[str, str]:
    """Return the languages of these accounts. Closed and disabled accounts are left out."""
    account = tables.accounts.c
    known = select(account.subject, account.locale).where(account.subject.in_(subjects), *IS_OPEN)
    return {row.subject: row.locale for row in session.execute(known)} if subjects else {}


def lock_account(session: Session, subject: str) -> None:
    """Lock the account until the transaction ends, so that calls that count or change something in it do so one after
    the other."""
    session.execute(select(tables.accounts.c.subject).where(tables.accounts.c.subject == subject).with_for_update())


def account_of(row: Any) -> Account:
    values = {field.name: getattr(row, field.name) for field in fields(Account)}
    values |= {"roles": tuple(row.roles), "paused_roles": tuple(row.paused_roles)}
    return Account(**values)


def get_password_hash(session: Session, username: str) -> tuple[str, str] | None:
    """Return the permanent id and the password hash of the account with this user name. Return None if there is none,
    or if it is closed or disabled."""
    account = tables.accounts.c
    found = select(account.subject, account.password_hash).where(account.username == username, *IS_OPEN)
    row = session.execute(found).first()
    return (row.subject, row.password_hash) if row else None


def get_hash(session: Session, subject: str) -> str | None:
    """Return the password hash of an account, or None if it has none."""
    account = tables.accounts.c
    return session.execute(select(account.password_hash).where(account.subject == subject)).scalar()


def has_password_hash(session: Session, subject: str, password_hash: str) -> bool:
    """Return whether the account still has this password hash. If it does, nobody can change the password before the
    transaction ends."""
    account = tables.accounts.c
    this = select(account.subject).where(account.subject == subject, account.password_hash == password_hash)
    return session.execute(this.with_for_update(key_share=True)).first() is not None


def replace_password_hash(session: Session, subject: str, old: str, new: str) -> bool:
    """Save a new password hash for the account instead of `old`. Return False if the password was changed after `old`
    was read."""
    account = tables.accounts.c
    this = (account.subject == subject, account.password_hash == old)
    return bool(session.execute(update(tables.accounts).where(*this).values(password_hash=new)).rowcount)


def set_password(session: Session, subject: str, password_hash: str) -> None:
    account = tables.accounts
    session.execute(update(account).where(account.c.subject == subject).values(password_hash=password_hash))


def set_name(session: Session, subject: str, name: str) -> None:
    account = tables.accounts
    session.execute(update(account).where(account.c.subject == subject).values(name=name))


def set_language(session: Session, subject: str, locale: str) -> None:
    """Save the language that the person has chosen for messages."""
    account = tables.accounts
    session.execute(update(account).where(account.c.subject == subject).values(locale=locale, language_chosen=True))


def set_default_language(session: Session, usernames: list[str], locale: str) -> None:
    """Save the language of messages for those of these people who have chosen none."""
    account = tables.accounts
    undecided = update(account).where(account.c.username.in_(usernames), ~account.c.language_chosen)
    session.execute(undecided.values(locale=locale))


def set_large_text(session: Session, subject: str, *, is_large: bool) -> None:
    account = tables.accounts
    session.execute(update(account).where(account.c.subject == subject).values(large_text=is_large))


def save_post(session: Session, subject: str, post: Post) -> None:
    account = tables.accounts
    session.execute(update(account).where(account.c.subject == subject).values(asdict(post)))


def set_paused(session: Session, subject: str, roles: Collection[str]) -> None:
    account = tables.accounts
    session.execute(update(account).where(account.c.subject == subject).values(paused_roles=list(roles)))


def set_disabled(session: Session, subject: str, at: datetime | None) -> None:
    account = tables.accounts
    session.execute(update(account).where(account.c.subject == subject).values(disabled_at=at))


def set_merged(session: Session, source: str, subject: str) -> None:
    """Save that `source`, and the accounts that were merged into it earlier, now belong to the account `subject`."""
    account = tables.accounts.c
    merged = update(tables.accounts).where(or_(account.subject == source, account.joined_to == source))
    session.execute(merged.values(joined_to=subject))


def next_sequence(session: Session, subject: str) -> int:
    """Return the next sequence number for an event about this account. The account stays locked until the transaction
    ends, so that its events are saved in their order."""
    account = tables.accounts.c
    raised = update(tables.accounts).where(account.subject == subject).values(sequence=account.sequence + 1)
    return int(session.execute(raised.returning(account.sequence)).scalar_one())


def is_first_sign_in(session: Session, subject: str) -> bool:
    """Return whether this is the first sign-in to the account. This is so if it had no other event since it was
    created."""
    account = tables.accounts.c
    return session.execute(select(account.sequence).where(account.subject == subject)).scalar() == 2


def get_client(session: Session, client_id: str) -> Client | None:
    row = _GET_CLIENT.execute(session, {"of": client_id}).first()
    return client_of(row) if row else None


def client_of(row: Any) -> Client:
    stored = {column.name: getattr(row, column.name) for column in _CLIENT}
    values: dict[str, Any] = {name: tuple(v) if isinstance(v, list) else v for name, v in stored.items()}
    return Client(**values)


def add_client(session: Session, client: Client) -> bool:
    """Save a new client. Return False if the id is already taken."""
    added = upsert(tables.clients).values(_client_row(client)).on_conflict_do_nothing()
    return session.execute(added.returning(tables.clients.c.id)).first() is not None


def save_client(session: Session, client: Client) -> None:
    """Save a new or changed client. If the client exists, `is_disabled` and `ends_at` stay as an operator has set
    them."""
    row = _client_row(client)
    updates = {name: value for name, value in row.items() if name not in ("is_disabled", "ends_at", "generation")}
    session.execute(upsert(tables.clients).values(row).on_conflict_do_update(index_elements=["id"], set_=updates))


def set_client_end(session: Session, client_id: str, *, is_disabled: bool, ends_at: datetime | None) -> None:
    client = tables.clients
    changes: dict[str, object] = {"is_disabled": is_disabled, "ends_at": ends_at}
    if is_disabled:
        changes["generation"] = client.c.generation + 1
    session.execute(update(client).where(client.c.id == client_id).values(changes))


def is_department(session: Session, name: str) -> bool:
    """Return whether there is a department with this name. There is if an account or a client belongs to it."""
    account, client = tables.accounts.c, tables.clients.c
    known = or_(exists().where(account.department == name), exists().where(client.department == name))
    return bool(session.execute(select(known)).scalar_one())


def is_organisation(session: Session, name: str) -> bool:
    return bool(session.execute(select(exists().where(tables.clients.c.organisation == name))).scalar_one())


def lock_owners(session: Session) -> None:
    """Wait until no other transaction adds the name of a department or an organisation, and keep others from doing so
    until this one ends."""
    session.execute(select(func.pg_advisory_xact_lock(_OWNERS_LOCK)))


def list_owned_clients(session: Session) -> list[Client]:
    """Return all clients that work for a department or an organisation, also those that are disabled or have
    expired."""
    client = tables.clients.c
    owned = or_(client.department.is_not(None), client.organisation.is_not(None))
    return [client_of(row) for row in session.execute(select(*_CLIENT).where(owned))]


def _client_row(client: Client) -> dict[str, Any]:
    row = {name: list(value) if isinstance(value, tuple) else value for name, value in asdict(client).items()}
    # only `client_store` writes these
    del row["previous_secret_hash"], row["previous_secret_ends_at"], row["last_used_at"]
    return row
