"""Erasure of a closed account's personal data: everything that identifies the person is deleted, and what the law
requires is retained."""

from __future__ import annotations

import secrets
from datetime import datetime
from typing import Final

from sqlalchemy import Table, delete, text, update

from chassis.db.database import Session
from services.identity.authentication.sessions.tables import logout_notices
from services.identity.core import password_hashing, tables
from services.identity.core.identifiers.tables import assurance_changes
from services.identity.core.transaction import Transaction

RETAINED_TABLES = (tables.accounts, assurance_changes, logout_notices)
"""The tables whose rows stay when an account is closed. They show that the account existed, under its permanent id, and
who checked whose identity.

The access log and the cases stay, too, because the log must not be changed and the law requires the cases. They contain
this id and nothing else about the person. Logout notices are deleted when they were sent.
"""

_MARK_ERASED: Final = text(
    """
    UPDATE accounts SET erased_at = :now WHERE subject IN (
        SELECT subject FROM accounts WHERE closed_at < :before AND erased_at IS NULL AND joined_to IS NULL
        LIMIT :batch FOR NO KEY UPDATE SKIP LOCKED
    )
    RETURNING subject
    """
)


def erase(tx: Transaction, subject: str) -> None:
    """Erase the personal data of an account. The caller must first end its sessions."""
    for table in reversed(tables.metadata.sorted_tables):
        if table not in RETAINED_TABLES:
            _erase(tx.session, table, subject)
    # nobody can type in such a user name, and no password fits this hash
    left = {
        "username": f"closed {secrets.token_hex(16)}",
        "password_hash": password_hashing.DUMMY_HASH,
        "name": "",
        "roles": (),
        "department": None,
        "region": None,
        "staff_number": None,
        "assurance": 1,
        "closed_at": tx.now,
    }
    tx.session.execute(update(tables.accounts).where(tables.accounts.c.subject == subject).values(left))


def mark_erased(tx: Transaction, closed_before: datetime, limit: int) -> list[str]:
    """Mark closed accounts as finally erased, and return those that had no mark."""
    values = {"now": tx.now, "before": closed_before, "batch": limit}
    return list(tx.session.execute(_MARK_ERASED, values).scalars())


def _erase(session: Session, table: Table, subject: str) -> None:
    """Delete the rows of this table that refer to the account. In all tables except `RETAINED_TABLES`, such rows belong
    to the person."""
    for column in table.columns:
        if any(key.column is tables.accounts.c.subject for key in column.foreign_keys):
            session.execute(delete(table).where(column == subject))
