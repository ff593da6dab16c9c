"""Checks whether a case, an account or a department exists after a command has found nothing about it. If it does not
exist, the command ends with an error instead of empty output."""

from __future__ import annotations

from sqlalchemy import text

from chassis.config import settings
from chassis.db.database import Database, Session
from cli.common.settings_and_databases import cases_database, identity_database
from cli.common.suggestions import suggesting
from onehall.contracts import topology
from onehall.contracts.errors import NotFound
from services.identity.core import store

_HAS_CASE = text("SELECT EXISTS (SELECT FROM cases WHERE number = :subject)")
_HAS_ACCOUNT = text("SELECT EXISTS (SELECT FROM accounts WHERE subject = :subject)")
_HAS_EVENT = text("SELECT EXISTS (SELECT FROM outbox WHERE subject = :subject)")
_DEPARTMENTS = text(
    "SELECT department FROM accounts WHERE department IS NOT NULL"
    " UNION SELECT department FROM clients WHERE department IS NOT NULL"
)


def require_case(number: str) -> None:
    """Raise `NotFound` if there is no case with this number."""
    with cases_database().transaction() as session:
        if not session.execute(_HAS_CASE, {"subject": number}).scalar():
            raise NotFound("case", number)


def require_account(subject: str, typed_name: str) -> None:
    """Raise `NotFound` if there has never been an account with this subject (its permanent id). Closed accounts count,
    because they are still in the database. `typed_name` is what the operator has typed, for the error."""
    with identity_database().transaction() as session:
        if not session.execute(_HAS_ACCOUNT, {"subject": subject}).scalar():
            raise NotFound("account", typed_name)


def require_subject(subject: str) -> None:
    """Raise `NotFound` if `subject`, a case number or an account's id, does not exist."""
    for source in topology.publishers():
        with Database(settings.database_url(source), pool_size=1).transaction() as session:
            if session.execute(_HAS_EVENT, {"subject": subject}).scalar():
                return
    # a case may exist without events, because the history of events is kept only for some time
    require_case(subject)


def require_department(session: Session, name: str) -> None:
    """Raise `NotFound` if there is no such department. A department exists if somebody works for it or it has a
    client."""
    if not store.is_department(session, name):
        with suggesting(lambda: session.execute(_DEPARTMENTS).scalars(), name):
            raise NotFound("department", name)
