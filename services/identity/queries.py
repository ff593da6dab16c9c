"""Lists the clients that may subscribe to events."""

from __future__ import annotations

from chassis.db.database import Session
from services.identity.core import store
from services.identity.core.clients.domain import Client


def list_subscribers(session: Session) -> list[Client]:
    """Return all clients that may read a department's or organisation's events, also those that are disabled or have
    expired."""
    return [client for client in store.list_owned_clients(session) if client.may_subscribe]
