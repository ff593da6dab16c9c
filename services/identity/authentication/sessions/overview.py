"""Loads in which browsers a person is signed in, and which apps have access to their data."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import and_, exists, func, or_, select

from chassis.db.database import Session
from services.identity.authentication.sessions.store import is_expired
from services.identity.authentication.sessions.tables import client_sessions
from services.identity.core import tables
from services.identity.core.clients.domain import ACCESS_TOKEN_SECONDS

_BROWSER = tables.browser_sessions.c
_FAMILY = tables.token_families.c
_REFRESH = tables.refresh_tokens.c
_WEB = tables.web_sessions.c

_MAX_ACCESS_LIFETIME = timedelta(seconds=ACCESS_TOKEN_SECONDS[1])


def list_browsers(session: Session, subject: str, now: datetime, limit: int) -> list[Any]:
    """Return the sessions of all browsers in which the person is signed in now. The one that was used last comes
    first."""
    row = (_BROWSER.sid, _BROWSER.secret_hash, _BROWSER.browser, _BROWSER.signed_in_at, _BROWSER.seen_at)
    found = select(*row).where(_BROWSER.subject == subject, ~is_expired(now))
    return list(session.execute(found.order_by(_BROWSER.seen_at.desc(), _BROWSER.sid).limit(limit)))


def list_consents(session: Session, subject: str) -> list[Any]:
    """Return the apps that a person has allowed to see their data. Each row has `client_id`, `since` and `scopes`."""
    consent = tables.consents.c
    found = select(consent.client_id, consent.given_at.label("since"), consent.scopes)
    return list(session.execute(found.where(consent.subject == subject)))


def list_grants(session: Session, subject: str, now: datetime) -> list[Any]:
    """Return the clients that have tokens of the person, which are valid or can be renewed. The rows are like those of
    `list_consents`. The platform's own pages are left out.

    There is one row for each client and scope. `is_lasting` says whether the client has a refresh token.
    """
    is_lasting = exists().where(
        _REFRESH.family_id == _FAMILY.id, _REFRESH.spent_at.is_(None), _REFRESH.expires_at > now
    )
    is_of_a_page = exists().where(_WEB.family_id == _FAMILY.id, _WEB.sid.is_not(None))
    is_live = and_(_FAMILY.revoked_at.is_(None), or_(is_lasting, _FAMILY.created_at > now - _MAX_ACCESS_LIFETIME))
    found = select(
        _FAMILY.client_id,
        func.min(_FAMILY.created_at).label("since"),
        func.string_to_array(_FAMILY.scope, " ").label("scopes"),
        func.bool_or(is_lasting).label("is_lasting"),
    )
    mine = found.where(_FAMILY.subject == subject, is_live, ~is_of_a_page)
    return list(session.execute(mine.group_by(_FAMILY.client_id, _FAMILY.scope)))


def list_joined(session: Session, subject: str) -> list[Any]:
    """Return the clients at which the person is signed in through a browser session. Each row has `client_id` and
    `since`. The platform's own pages are left out."""
    is_of_a_page = exists().where(_WEB.sid == client_sessions.c.sid, _WEB.client_id == client_sessions.c.client_id)
    row = client_sessions.c
    found = select(row.client_id, func.min(row.began_at).label("since"))
    return list(session.execute(found.where(row.subject == subject, ~is_of_a_page).group_by(row.client_id)))


def list_clients(session: Session, clients: Iterable[str]) -> list[Any]:
    """Return the clients with these ids, sorted by name. Each row has `id`, `name` and `channel`."""
    client = tables.clients.c
    found = select(client.id, client.name, client.channel).where(client.id.in_(list(clients)))
    return sorted(session.execute(found), key=lambda row: (row.name, row.id))
