"""Stores the link that creates the first operator, and counts staff."""

from __future__ import annotations

from datetime import datetime
from typing import Any, Final

from sqlalchemy import Column, Row, Table, Text, delete, exists, func, insert, or_, select, text

from chassis.db.database import Session
from services.identity.core import tables
from services.identity.core.accounts.roles import EXCLUSIVE_ROLES, OFFICER, OPERATOR
from services.identity.core.identifiers.domain import EMAIL
from services.identity.core.identifiers.tables import identifiers

links = Table(
    "first_operator_links",
    tables.metadata,
    Column("code_hash", Text, primary_key=True),
    Column("expires_at", tables.Moment, nullable=False),
)
"""It has one row at most."""

_LINKS_LOCK: Final = 7_251_067
_ACCOUNT = tables.accounts.c
# written exactly as in the index, because otherwise PostgreSQL does not use the index
_IS_STAFF = (or_(_ACCOUNT.roles != text("'{}'"), _ACCOUNT.disabled_at.is_not(None)), _ACCOUNT.closed_at.is_(None))
_IS_OPERATOR = (*_IS_STAFF, _ACCOUNT.roles.contains([OPERATOR]))
# a disabled operator counts, because whoever can print a link can also enable them
_HAS_OPERATOR = exists().where(*_IS_OPERATOR)


def has_operator(session: Session) -> bool:
    return bool(session.execute(select(_HAS_OPERATOR)).scalar_one())


def lock_links(session: Session) -> None:
    """Let one transaction at a time make or use a link."""
    session.execute(select(func.pg_advisory_xact_lock(_LINKS_LOCK)))


def delete_link(session: Session) -> None:
    session.execute(delete(links))


def add_link(session: Session, code_hash: str, expires_at: datetime) -> None:
    session.execute(insert(links).values(code_hash=code_hash, expires_at=expires_at))


def is_usable(session: Session, code_hash: str, now: datetime, without: str = "") -> bool:
    """Return whether this link exists and has not expired, and nobody except the account `without` is an operator."""
    is_known = exists().where(links.c.code_hash == code_hash, links.c.expires_at > now)
    return bool(session.execute(select(is_known & ~_HAS_OPERATOR.where(_ACCOUNT.subject != without))).scalar_one())


def remove_expired(session: Session, now: datetime) -> None:
    """Also remove the link if an operator was added by a command, so that it stays dead if they lose their role."""
    session.execute(delete(links).where(or_(links.c.expires_at <= now, _HAS_OPERATOR)))


def count_staff(session: Session) -> list[Row[Any]]:
    """Return for each `department` how many `people` work there, and how many of them are `officers`."""
    officers = func.count().filter(_ACCOUNT.roles.contains([OFFICER]))
    found = select(_ACCOUNT.department, func.count().label("people"), officers.label("officers")).where(
        *_IS_STAFF, _ACCOUNT.disabled_at.is_(None), ~_ACCOUNT.roles.overlap(list(EXCLUSIVE_ROLES))
    )
    return list(session.execute(found.group_by(_ACCOUNT.department)))


def get_email_confirmed_at(session: Session) -> datetime | None:
    """Return when an operator has last confirmed an email address that has not bounced since."""
    found = select(func.max(identifiers.c.confirmed_at)).join_from(identifiers, tables.accounts)
    is_reached = (identifiers.c.kind == EMAIL, identifiers.c.unreachable_at.is_(None))
    confirmed_at: datetime | None = session.execute(found.where(*_IS_OPERATOR, *is_reached)).scalar_one()
    return confirmed_at
