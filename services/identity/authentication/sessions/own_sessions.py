"""Session management for users: shows people in which browsers they are signed in and which apps have access to their
data, and lets them end this."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from chassis.db.database import Session
from chassis.util.timestamps import time_view
from onehall.contracts.actors import has_registered_itself
from services.identity.authentication.sessions import commands, overview
from services.identity.authentication.sessions.domain import Reason
from services.identity.authentication.sessions.queries import require_owner
from services.identity.core.accounts.domain import Account
from services.identity.core.clients.domain import SCOPES, is_staff_client
from services.identity.core.encryption import hash_secret
from services.identity.core.transaction import Transaction

MAX_SESSIONS, MAX_APPS = 100, 200
"""How many sessions and how many apps a person sees. If they end all other sessions, those that are not shown end,
too."""


def list_sessions(tx: Transaction, secret: str) -> dict[str, Any]:
    """Return the caller's `sessions` and `apps`. This session comes first, then the others by their last use. Apps are
    sorted by name.

    Each app has its scopes, since when it has them, and whether it can also use them while the person is not signed in.
    `roles` are those of the person with which it can work, and `may_let_act` says whether it can give permissions to
    act for the person.
    Raise `SessionEnded`, or `NotPermitted` if the caller acts for another person.
    """
    account = require_owner(tx, secret).account
    subject, here = account.subject, hash_secret(secret)
    browsers = overview.list_browsers(tx.session, subject, tx.now, MAX_SESSIONS)
    return {
        "sessions": [
            {
                "id": row.sid,
                "is_this": row.secret_hash == here,
                "browser": row.browser,
                "signed_in_at": time_view(row.signed_in_at),
                "seen_at": time_view(row.seen_at),
            }
            for row in sorted(browsers, key=lambda row: row.secret_hash != here)
        ],
        "apps": _apps(tx.session, account, tx.now),
    }


def _apps(session: Session, account: Account, now: datetime) -> list[dict[str, Any]]:
    subject = account.subject
    consents = overview.list_consents(session, subject)
    grants = overview.list_grants(session, subject, now)
    rows = [*consents, *grants, *overview.list_joined(session, subject)]
    apps = []
    for client in overview.list_clients(session, {row.client_id for row in rows})[:MAX_APPS]:
        # add up all scopes, because the person may have agreed to more than the app requested last
        granted = [row for row in (*consents, *grants) if row.client_id == client.id]
        scopes = {scope for row in granted for scope in row.scopes}
        apps.append(
            {
                "client": client.id,
                "name": client.name,
                "since": time_view(min(row.since for row in rows if row.client_id == client.id)),
                "scopes": [scope for scope in SCOPES if scope in scopes],
                "roles": list(account.usable_roles) if is_staff_client(client.id, client.channel) else [],
                "may_let_act": not has_registered_itself(client.id),
                "is_lasting": any(row.is_lasting for row in grants if row.client_id == client.id),
            }
        )
    return apps


def end_session(tx: Transaction, secret: str, sid: str) -> None:
    """End one of the caller's sessions. Do nothing if it has already ended. Raise the errors of `list_sessions`."""
    subject = require_owner(tx, secret).account.subject
    commands.end_session(tx, subject, sid)


def end_other_sessions(tx: Transaction, secret: str) -> None:
    """End all sessions of the caller except this one. Apps keep the access that they have while the person is not
    signed in."""
    subject = require_owner(tx, secret).account.subject
    commands.end_sessions(tx, subject, except_for=secret, reason=Reason.ENDED)


def end_app(tx: Transaction, secret: str, client_id: str) -> None:
    """End everything that the caller has allowed an app. It must ask them again."""
    subject = require_owner(tx, secret).account.subject
    commands.end_app(tx, subject, client_id)
