"""Reads and writes many staff accounts, or their invitations, with one statement each."""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import Row, Table, text

from chassis.db.database import Session
from services.identity.authentication.security_notices.tables import security_notices
from services.identity.core import tables
from services.identity.core.identifiers.tables import identifiers
from services.identity.core.store import IS_INVITED
from services.identity.people.account_recovery.tables import recoveries

Rows = Sequence[Mapping[str, Any]]

_STAFF = f"""
    SELECT accounts.subject, username, name, roles, department, hall, region, staff_number, assurance,
        disabled_at IS NOT NULL AS is_disabled, {IS_INVITED} AS is_invited,
        EXISTS (SELECT FROM office_posts WHERE office_posts.subject = accounts.subject) AS is_external,
        encode(phone.blind_index, 'hex') AS phone, encode(email.blind_index, 'hex') AS email
    FROM accounts
    LEFT JOIN identifiers AS phone ON phone.subject = accounts.subject AND phone.kind = 'phone'
    LEFT JOIN identifiers AS email ON email.subject = accounts.subject AND email.kind = 'email'
    WHERE roles <> '{{}}' AND closed_at IS NULL
"""  # noqa: S608 - of constants
_LOCK = text("SELECT FROM accounts WHERE subject = ANY (:subjects) ORDER BY subject FOR NO KEY UPDATE")
_INVITATIONS = "FROM recoveries WHERE subject = ANY (:subjects) AND way = 'operator'"
_TAKEN = text("SELECT username FROM accounts WHERE rtrim(username, '0123456789') IN (SELECT unnest(:stems))")
_CHANGE = text(
    """
    UPDATE accounts SET name = new.name, staff_number = new.staff_number, roles = new.roles,
        department = new.department, hall = new.hall, region = new.region, disabled_at = new.disabled_at,
        paused_roles = ARRAY(SELECT unnest(accounts.paused_roles) INTERSECT SELECT unnest(new.roles))
    FROM json_populate_recordset(CAST(NULL AS accounts), :rows) AS new WHERE accounts.subject = new.subject
    """
)
# `email` sorts before `phone`
_ADDRESS = text(
    """
    WITH addressed AS (
        INSERT INTO security_notice_addresses (notice, is_former, subject, kind, sealed, blind_index, key_id)
        SELECT DISTINCT ON (notice.id) notice.id, false, subject, kind, sealed, blind_index, key_id
        FROM security_notices AS notice JOIN identifiers USING (subject)
        WHERE notice.id = ANY (:notices) AND kind IN ('email', 'phone') ORDER BY notice.id, kind
        RETURNING notice, subject, kind
    )
    UPDATE accounts SET sequence = sequence + 1 FROM addressed WHERE accounts.subject = addressed.subject
    RETURNING accounts.subject, accounts.sequence, addressed.notice, addressed.kind
    """
)
_EXTEND = text(
    f"""
    WITH extended AS (
        UPDATE recoveries SET expires_at = :until WHERE id IN (SELECT id {_INVITATIONS} AND expires_at > :now)
        RETURNING id, subject
    )
    UPDATE security_notices AS notice SET expires_at = :until FROM extended
    WHERE notice.subject = extended.subject AND notice.recovery = extended.id AND notice.used_at IS NULL
    RETURNING notice.subject, notice.id, notice.code_hash, notice.sealed_code
    """  # noqa: S608 - of constants
)
_END = text(
    f"""
    WITH ended AS (DELETE {_INVITATIONS} RETURNING id)
    DELETE FROM security_notices WHERE subject = ANY (:subjects) AND recovery IN (SELECT id FROM ended)
    """  # noqa: S608 - of constants
)


def list_staff(session: Session, subjects: Collection[str] | None = None) -> list[Row[*tuple[Any, ...]]]:
    """Return all accounts with a role, or those among `subjects`. `phone` and `email` are blind indexes."""
    if subjects is None:
        return list(session.execute(text(_STAFF)))
    return list(session.execute(text(f"{_STAFF} AND accounts.subject = ANY (:subjects)"), {"subjects": list(subjects)}))


def list_usernames(session: Session, stems: Collection[str]) -> set[str]:
    """Return the user names that are one of `stems`, with or without digits at the end."""
    return set(session.execute(_TAKEN, {"stems": list(stems)}).scalars()) if stems else set()


def lock(session: Session, subjects: Collection[str]) -> None:
    """Lock accounts and their invitations, in the order in which somebody who accepts one does."""
    values = {"subjects": list(subjects)}
    session.execute(text(f"SELECT {_INVITATIONS} ORDER BY id FOR UPDATE"), values)
    session.execute(_LOCK, values)


def add_accounts(session: Session, rows: Rows) -> set[str]:
    """Return the subjects of the new accounts. One whose user name is taken is left out."""
    added = _insert(session, tables.accounts, rows, "ON CONFLICT (username) DO NOTHING RETURNING subject")
    return set(added.scalars()) if rows else set()


def change_accounts(session: Session, rows: Rows) -> None:
    if rows:
        session.execute(_CHANGE, {"rows": _json(rows)})


def save_addresses(session: Session, rows: Rows) -> None:
    replaced = "sealed = excluded.sealed, blind_index = excluded.blind_index, key_id = excluded.key_id"
    unproved = "confirmed_at = NULL, unreachable_at = NULL"
    _insert(session, identifiers, rows, f"ON CONFLICT (subject, kind) DO UPDATE SET {replaced}, {unproved}")


def replace_invitations(session: Session, new_recoveries: Rows, notices: Rows) -> None:
    session.execute(_END, {"subjects": [row["subject"] for row in notices]})
    _insert(session, recoveries, new_recoveries)
    _insert(session, security_notices, notices)


def address_invitations(session: Session, notices: Collection[str]) -> list[Row[Any]]:
    """Copy each account's email address to its notice, or else its phone number. Return the `subject`, `notice` and
    `kind` of those that have one, with the `sequence` for their event."""
    return list(session.execute(_ADDRESS, {"notices": list(notices)}))


def extend_invitations(session: Session, subjects: Collection[str], now: datetime, until: datetime) -> list[Row[Any]]:
    """Extend the invitations that still work, and return their notices, with what gives their codes."""
    return list(session.execute(_EXTEND, {"subjects": list(subjects), "now": now, "until": until}))


def _insert(session: Session, table: Table, rows: Rows, more: str = "") -> Any:
    # one JSON parameter, because SQLAlchemy takes longer to bind thousands of rows than PostgreSQL to insert them
    if not rows:
        return None
    columns = ", ".join(rows[0])
    source = f"json_populate_recordset(CAST(NULL AS {table.name}), :rows)"
    statement = f"INSERT INTO {table.name} ({columns}) SELECT {columns} FROM {source} {more}"  # noqa: S608 - our names
    return session.execute(text(statement), {"rows": _json(rows)})


def _json(rows: Rows) -> str:
    return json.dumps(rows, default=lambda value: f"\\x{value.hex()}" if isinstance(value, bytes) else str(value))
