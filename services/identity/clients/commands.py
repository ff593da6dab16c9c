"""Changes clients for a page, and records each change in the change log. `service` has checked who is calling.

The rules for a client are those of `onehall client`, which calls the same functions of `identity.commands`. A page
can do less than the command.
"""

from __future__ import annotations

import re
import secrets
from dataclasses import replace

from chassis.db import change_log
from chassis.domain.client_templates import TEMPLATES
from chassis.domain.responses.clients import ClientDetails, ClientWithSecret, NewClient
from onehall.contracts import broker_accounts
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import Fault, InvalidInput, NotPermitted
from services.identity import commands
from services.identity.clients import domain, queries
from services.identity.core import client_store, store
from services.identity.core.account_creation import require_own_name
from services.identity.core.clients.domain import (
    AUTHORIZATION_CODE,
    CLIENT_CREDENTIALS,
    SECRET_AUTH_METHODS,
    Client,
    add_scopes,
    require_valid_client,
)
from services.identity.core.clients.redirect_uris import has_wildcard
from services.identity.core.encryption import hash_secret, new_secret
from services.identity.core.text_validation import is_text
from services.identity.core.transaction import Transaction

_RESERVED_IDS = frozenset((*domain.PLATFORM_IDS, *broker_accounts.NAMES, SYSTEM.subject, SYSTEM.client))
_ACCOUNT_ID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")


def add_client(tx: Transaction, new: NewClient) -> ClientWithSecret:
    """Register a client from a template. Raise `InvalidInput`."""
    if new["template"] not in TEMPLATES:
        raise InvalidInput([Fault(pointer="/template", rule="enum", value=new["template"])])
    template = domain.TEMPLATE_CLIENTS[new["template"]]
    client = add_scopes(replace(template, id=new["id"]), new["scopes"])
    offered = TEMPLATES[new["template"]].scopes
    errors = [Fault(pointer="/scopes", rule="enum", value=scope) for scope in new["scopes"] if scope not in offered]
    if not client.scopes:
        errors.append(Fault(pointer="/scopes", rule="minItems", value=1))
    # a machine client's id is the subject of its tokens, so it must not look like anybody else
    if client.id in _RESERVED_IDS or _ACCOUNT_ID.fullmatch(client.id) or client.has_registered_itself:
        errors.append(Fault(pointer="/id", rule="unique", value=client.id))
    client = replace(client, department=new["department"])
    if CLIENT_CREDENTIALS in template.grants:
        client = replace(client, hall=new["hall"])
        if client.department is None:
            errors.append(Fault(pointer="/department", rule="required", value=None))
    return _register(tx, _apply_details(client, new), errors)


def add_event_client(tx: Transaction, department: str, name: str) -> ClientWithSecret:
    """Register a client that can only read the department's events. Raise `InvalidInput`."""
    store.lock_owners(tx.session)
    known = queries.list_event_clients(tx.session, tx.now, department)
    names = [client["name"] for client in known if client["status"] == "enabled"]
    if name.strip() in names:
        raise InvalidInput([Fault(pointer="/name", rule="unique", value="client-name")])
    if len(names) >= domain.MAX_EVENT_CLIENTS:
        raise InvalidInput([Fault(pointer="/name", rule="maxClients", value=domain.MAX_EVENT_CLIENTS)])
    client_id = f"events-{department}-{secrets.token_hex(4)}"
    return _register(tx, domain.new_event_client(client_id, name.strip(), department), [])


def _register(tx: Transaction, client: Client, errors: list[Fault]) -> ClientWithSecret:
    secret = new_secret() if client.auth_methods == SECRET_AUTH_METHODS else None
    client = replace(client, secret_hash=hash_secret(secret) if secret else None)
    _require_valid(client, errors)
    commands.add_client(tx.session, client)
    _record(tx, client.id, f"added with {' '.join(client.scopes)}")
    return {"client": queries.get_client(tx.session, tx.now, client.id), "secret": secret}


def change_client(tx: Transaction, client_id: str, details: ClientDetails) -> None:
    client = client_store.lock_client(tx.session, client_id) if is_text(client_id) else None
    if not queries.get_client(tx.session, tx.now, client_id)["can_edit"] or client is None:
        raise NotPermitted("manage_clients")
    changed = _apply_details(client, details)
    _require_valid(changed, [])
    fields = [name for name in ClientDetails.__annotations__ if getattr(changed, name) != getattr(client, name)]
    if fields:
        store.save_client(tx.session, changed)
        _record(tx, client_id, f"changed {', '.join(fields)}")


def move_client(tx: Transaction, client_id: str, department: str | None, hall: str | None) -> None:
    """Give a client another department, and a system also another hall. A trigger ends its tokens, which name both.
    Raise `InvalidInput`, or `NotPermitted` for a client that no page edits or that an organisation owns."""
    client = client_store.lock_client(tx.session, client_id) if is_text(client_id) else None
    if not queries.get_client(tx.session, tx.now, client_id)["can_edit"] or client is None or client.organisation:
        raise NotPermitted("manage_clients")
    moved = replace(client, department=department)
    if CLIENT_CREDENTIALS in client.grants:
        moved = replace(moved, hall=hall)
        if department is None and client.department is not None:
            raise InvalidInput([Fault(pointer="/department", rule="required", value=None)])
    require_valid_client(moved)
    require_own_name(tx.session, department, None)
    if moved != client:
        store.save_client(tx.session, moved)
        _record(tx, client_id, f"moved to {department or '-'} {moved.hall or '-'}")


def _apply_details(client: Client, details: ClientDetails) -> Client:
    named = replace(client, name=details["name"].strip())
    if AUTHORIZATION_CODE not in client.grants:
        return named
    return replace(
        named,
        redirect_uris=tuple(dict.fromkeys(details["redirect_uris"])),
        post_logout_uris=tuple(dict.fromkeys(details["post_logout_uris"])),
        backchannel_logout_uri=details["backchannel_logout_uri"],
    )


def _require_valid(client: Client, earlier: list[Fault]) -> None:
    """Raise `InvalidInput` with everything that is wrong, including the errors that the caller has found."""
    errors = list(earlier)
    if not client.name:
        errors.append(Fault(pointer="/name", rule="required", value=None))
    elif len(client.name) > domain.MAX_NAME:
        errors.append(Fault(pointer="/name", rule="maxLength", value=domain.MAX_NAME))
    elif not is_text(client.name):
        errors.append(Fault(pointer="/name", rule="characters", value=None))
    for pointer, uris in (("/redirect_uris", client.redirect_uris), ("/post_logout_uris", client.post_logout_uris)):
        errors += [Fault(pointer=pointer, rule="uriWildcard", value=uri) for uri in uris if has_wildcard(uri)]
        if len(uris) > domain.MAX_URIS:
            errors.append(Fault(pointer=pointer, rule="maxItems", value=domain.MAX_URIS))
        if any(len(uri) > domain.MAX_URI for uri in uris):
            errors.append(Fault(pointer=pointer, rule="maxLength", value=domain.MAX_URI))
    try:
        require_valid_client(client)
    except InvalidInput as invalid:
        errors += [fault for fault in invalid.faults if fault not in errors]
    if errors:
        raise InvalidInput(errors)


def rotate_secret(tx: Transaction, client_id: str, *, immediately: bool) -> ClientWithSecret:
    if not queries.get_client(tx.session, tx.now, client_id)["can_rotate"]:
        raise NotPermitted("manage_clients")
    secret = commands.rotate_client_secret(tx.session, client_id, tx.now, immediately=immediately)
    _record(tx, client_id, "secret replaced" if immediately else "secret rotated")
    return {"client": queries.get_client(tx.session, tx.now, client_id), "secret": secret}


def end_previous_secret(tx: Transaction, client_id: str) -> None:
    if not queries.get_client(tx.session, tx.now, client_id)["can_rotate"]:
        raise NotPermitted("manage_clients")
    if client_store.end_previous_secret(tx.session, client_id):
        _record(tx, client_id, "previous secret ended")


def disable_client(tx: Transaction, client_id: str) -> None:
    client = queries.get_client(tx.session, tx.now, client_id)
    if client["is_read_only"]:
        raise NotPermitted("manage_clients")
    if client["can_disable"]:
        commands.disable_client(tx.session, client_id)
        _record(tx, client_id, "disabled")


def enable_client(tx: Transaction, client_id: str) -> None:
    client = queries.get_client(tx.session, tx.now, client_id)
    if client["can_enable"]:
        commands.enable_client(tx.session, client_id, None, tx.now)
        _record(tx, client_id, "enabled")
    elif client["is_read_only"] or client["status"] != "enabled":
        raise NotPermitted("manage_clients")


def _record(tx: Transaction, client_id: str, what: str) -> None:
    change_log.record(tx.session, "client", client_id, what, tx.actor.subject)
