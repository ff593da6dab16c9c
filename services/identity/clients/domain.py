"""Which clients a page may change, and what the clients that it creates can do."""

from __future__ import annotations

from dataclasses import replace

from onehall.contracts.actors import OWN_CLIENTS
from services.identity.core import platform_clients
from services.identity.core.clients.domain import (
    CLIENT_CREDENTIALS,
    DEVICE_CODE,
    KIOSK,
    REFRESH_TOKEN,
    SECRET_AUTH_METHODS,
    Client,
)

PLATFORM_IDS = frozenset((*OWN_CLIENTS, *platform_clients.NAMES))
PLATFORM_SCOPES = frozenset(("codes", "contacts"))
"""These read everybody's one-time codes and addresses."""

MAX_NAME = 100
MAX_URIS = 20
MAX_URI = 2_000
MAX_EVENT_CLIENTS = 10
"""How many enabled clients for events a department can have before a supervisor is refused another."""

TEMPLATE_CLIENTS = {
    "website": Client("", "", auth_methods=SECRET_AUTH_METHODS),
    "app": Client("", "", channel="app"),
    "kiosk": Client("", "", auth_methods=SECRET_AUTH_METHODS, grants=(DEVICE_CODE, REFRESH_TOKEN), channel=KIOSK),
    "system": Client("", "", auth_methods=SECRET_AUTH_METHODS, grants=(CLIENT_CREDENTIALS,), scopes=()),
}


def is_platform_client(client: Client) -> bool:
    """Return whether the client is the platform's own, or has their rights. No page changes it: disabling `web` locks
    everybody out, and whoever rotates a secret gets the client's rights."""
    return client.id in PLATFORM_IDS or client.first_party or not PLATFORM_SCOPES.isdisjoint(client.scopes)


def is_event_client(client: Client, department: str) -> bool:
    """Return whether the client can do nothing but subscribe to this department's events."""
    reads_only_events = set(client.grants) == {CLIENT_CREDENTIALS} and set(client.scopes) == {"events"}
    return reads_only_events and client.department == department and not is_platform_client(client)


def new_event_client(client_id: str, name: str, department: str) -> Client:
    return replace(TEMPLATE_CLIENTS["system"], id=client_id, name=name, scopes=("events",), department=department)
