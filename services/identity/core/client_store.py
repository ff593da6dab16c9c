"""Lists clients, and saves what changes while they are in use: their secrets, and when they were last used."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import Select, or_, select, update

from chassis.db.database import Session
from services.identity.core import store
from services.identity.core.clients.domain import LAST_USED_STEP, Client
from services.identity.core.tables import clients

_ROW = clients.c


@dataclass(frozen=True, slots=True)
class ListedClient:
    """`use_recorded_since` is when the client was added, or when the platform began to record uses, if that is
    later."""

    client: Client
    use_recorded_since: datetime


def list_page(session: Session, search: str, after: str, limit: int) -> list[ListedClient]:
    columns = (_ROW.id, _ROW.name, _ROW.department, _ROW.organisation)
    is_found = or_(*(column.icontains(search, autoescape=True) for column in columns))
    return _list(session, select(clients).where(is_found, _ROW.id > after).order_by(_ROW.id).limit(limit))


def list_by_department(session: Session, department: str) -> list[ListedClient]:
    found = select(clients).where(_ROW.department == department)
    return _list(session, found.order_by(_ROW.is_disabled, _ROW.use_recorded_since, _ROW.id))


def get_listed(session: Session, client_id: str) -> ListedClient | None:
    return next(iter(_list(session, select(clients).where(_ROW.id == client_id))), None)


def _list(session: Session, query: Select[Any]) -> list[ListedClient]:
    return [ListedClient(store.client_of(row), row.use_recorded_since) for row in session.execute(query)]


def lock_client(session: Session, client_id: str) -> Client | None:
    """Return the client, and lock its row until the transaction ends, so that no change overwrites another."""
    session.execute(select(_ROW.id).where(_ROW.id == client_id).with_for_update())
    return store.get_client(session, client_id)


def replace_secret(session: Session, client_id: str, secret_hash: str, previous_ends_at: datetime | None) -> None:
    """Save a new secret. The present one works until `previous_ends_at`, or no longer if that is None. Then the
    tokens that the client got with it end, too."""
    previous = _ROW.secret_hash if previous_ends_at else None
    changes: dict[str, object] = {
        "secret_hash": secret_hash,
        "previous_secret_hash": previous,
        "previous_secret_ends_at": previous_ends_at,
    }
    if previous_ends_at is None:
        changes["generation"] = _ROW.generation + 1
    session.execute(update(clients).where(_ROW.id == client_id).values(changes))


def end_previous_secret(session: Session, client_id: str) -> bool:
    """Return False if the client has none."""
    rotating = update(clients).where(_ROW.id == client_id, _ROW.previous_secret_hash.is_not(None))
    return bool(session.execute(rotating.values(previous_secret_hash=None, previous_secret_ends_at=None)).rowcount)


def record_use(session: Session, client: Client, now: datetime) -> None:
    """Save that the client is used now, unless that was saved within the last hour. All sign-ins of a client share its
    row, so none waits for another that is saving the same."""
    if client.last_used_at is None or now - client.last_used_at >= LAST_USED_STEP:
        free = select(_ROW.id).where(_ROW.id == client.id).with_for_update(key_share=True, skip_locked=True)
        session.execute(update(clients).where(_ROW.id.in_(free)).values(last_used_at=now))
