"""Describes clients for pages and for `onehall client list`."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from chassis.db.database import Session
from chassis.domain.responses.clients import ClientKind, ClientPage, ClientStatus, ClientView
from onehall.contracts.errors import NotFound
from services.identity.clients.domain import PLATFORM_IDS, is_event_client, is_platform_client
from services.identity.core import client_store
from services.identity.core.client_store import ListedClient
from services.identity.core.clients.domain import AUTHORIZATION_CODE, DEVICE_CODE, PAIRWISE, PERSONAL_GRANTS, Client
from services.identity.core.text_validation import is_text

PAGE_SIZE = 100


def list_clients(session: Session, now: datetime, search: str = "", after: str = "") -> ClientPage:
    found = client_store.list_page(session, search, after, PAGE_SIZE + 1)
    items = [_describe(listed, now) for listed in found[:PAGE_SIZE]]
    return {"items": items, "next": items[-1]["id"] if len(found) > PAGE_SIZE else None}


def list_event_clients(session: Session, now: datetime, department: str) -> list[ClientView]:
    found = client_store.list_by_department(session, department)
    return [_describe(listed, now) for listed in found if is_event_client(listed.client, department)]


def get_client(session: Session, now: datetime, client_id: str) -> ClientView:
    listed = client_store.get_listed(session, client_id) if is_text(client_id) else None
    if listed is None:
        raise NotFound("client", "")
    return _describe(listed, now)


def _describe(listed: ListedClient, now: datetime) -> ClientView:
    client = listed.client
    is_changeable = not is_platform_client(client)
    # a client that has registered itself manages its own details and secret (RFC 7592)
    is_ours = is_changeable and not client.has_registered_itself
    has_deleted_itself = client.has_registered_itself and client.registration_hash is None
    return {
        "id": client.id,
        "name": client.name,
        "kind": _classify(client),
        "status": _describe_status(client, now),
        "authentication": _describe_authentication(client),
        "redirect_uris": list(client.redirect_uris),
        "post_logout_uris": list(client.post_logout_uris),
        "backchannel_logout_uri": client.backchannel_logout_uri,
        "grants": list(client.grants),
        "scopes": list(client.scopes),
        "department": client.department,
        "organisation": client.organisation,
        "hall": client.hall,
        "has_registered_itself": client.has_registered_itself,
        "ends_at": _format(client.ends_at),
        "last_used_at": _format(client.last_used_at),
        "use_recorded_since": listed.use_recorded_since.isoformat(),
        "previous_secret_ends_at": _format(client.previous_secret_ends_at) if client.is_rotating(now) else None,
        "is_read_only": not is_changeable,
        "can_rotate": is_ours and client.secret_hash is not None,
        # pairwise subjects depend on the host of the redirect URIs, so a change would make everybody a stranger
        "can_edit": is_ours and client.subject_type != PAIRWISE,
        "can_enable": is_changeable and client.is_disabled and not has_deleted_itself and not client.has_ended(now),
        "can_disable": is_changeable and not client.is_disabled,
    }


def _classify(client: Client) -> ClientKind:
    if client.id in PLATFORM_IDS:
        return "platform"
    if set(client.grants).isdisjoint(PERSONAL_GRANTS):
        return "system"
    if DEVICE_CODE in client.grants and AUTHORIZATION_CODE not in client.grants:
        return "kiosk"
    return "app" if client.is_public else "website"


def _describe_status(client: Client, now: datetime) -> ClientStatus:
    if client.is_disabled:
        return "disabled"
    return "ended" if client.has_ended(now) else "enabled"


def _describe_authentication(client: Client) -> Literal["secret", "keys", "none"]:
    if client.is_public:
        return "none"
    return "keys" if client.secret_hash is None else "secret"


def _format(moment: datetime | None) -> str | None:
    return moment.isoformat() if moment else None
