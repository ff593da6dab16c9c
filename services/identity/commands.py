"""Manages clients, creates the accounts of the demo, and removes data that has expired. There is one function for each
use case."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from contextlib import suppress
from dataclasses import replace
from datetime import datetime
from functools import cache
from typing import Any

from chassis.db import cooldown_keys
from chassis.db.database import Database, Session
from onehall.contracts.errors import Fault, InvalidInput, UsernameTaken
from services.identity import demo
from services.identity.authentication.auth_factors import store as factor_store
from services.identity.authentication.counter_presence import store as presence_store
from services.identity.authentication.device_flow import store as device_store
from services.identity.authentication.otp import store as code_store
from services.identity.authentication.security_notices import store as notice_store
from services.identity.authentication.sessions import commands as sessions
from services.identity.authentication.upstreams import store as upstream_store
from services.identity.core import client_store, platform_clients, store
from services.identity.core.account_creation import register_account, require_own_name
from services.identity.core.accounts.domain import DemoDataInProduction
from services.identity.core.assurance import CHECKED, IN_PERSON, REGISTRY
from services.identity.core.clients.domain import SECRET_OVERLAP, Client, add_scopes, require_valid_client
from services.identity.core.encryption import hash_secret, new_secret
from services.identity.core.identifiers import invited
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import ID_NUMBER, Particulars
from services.identity.core.rate_limits import store as limit_store
from services.identity.core.transaction import Call, Transaction
from services.identity.delegation.companies import representatives
from services.identity.delegation.companies import store as companies
from services.identity.delegation.companies.domain import Licence
from services.identity.delegation.mandate_requests import store as request_store
from services.identity.delegation.mandates import store as mandate_store
from services.identity.login.form_recovery import store as unsent_store
from services.identity.oauth import access_changes, signing_keys
from services.identity.oauth import store as oauth_store
from services.identity.oauth.clients import registration_store
from services.identity.oauth.clients.client_keys import ClientKeysInvalid, usable_keys
from services.identity.oauth.web_sessions import counter_visits
from services.identity.people.account_recovery import store as recovery_store
from services.identity.people.initial_setup import store as first_operator_store
from services.identity.people.persons import registration_store as registrations_under_way


def add_client(session: Session, client: Client) -> None:
    """Register a client. Raise `InvalidInput` if a field is wrong, if the id is already taken, or if its department has
    the same name as an organisation, or the reverse."""
    require_valid_client(client)
    if client.has_registered_itself:
        # such an id would take the rights of a registered client from it
        raise InvalidInput([Fault(pointer="/id", rule="not", value=client.id)])
    if client.jwks is not None:
        client = replace(client, jwks=_usable_keys(client.jwks))
    require_own_name(session, client.department, client.organisation)
    if not store.add_client(session, client) and not _changes_platform_client(session, client):
        raise InvalidInput([Fault(pointer="/id", rule="unique", value=client.id)])


def _changes_platform_client(session: Session, client: Client) -> bool:
    """Update the client if it belongs to the platform itself and `save_platform_clients` has created it earlier. Return
    False if it is another client or has another secret."""
    known = store.get_client(session, client.id)
    if client.id not in platform_clients.NAMES or known is None or known.secret_hash != client.secret_hash:
        return False
    store.save_client(session, client)
    return True


def _usable_keys(jwks: dict[str, Any]) -> dict[str, Any]:
    try:
        return usable_keys(jwks)
    except ClientKeysInvalid as invalid:
        raise InvalidInput([Fault(pointer="/jwks", rule="format", value=str(invalid))]) from None


def add_registration_token(session: Session, uses: int, until: datetime) -> str:
    """Return a new token with which clients can register themselves (initial access token, RFC 7591, section 1.2). It
    works for `uses` clients, until the time `until`."""
    secret = new_secret()
    registration_store.add_initial_access_token(session, hash_secret(secret), uses, until)
    return secret


def grant_to_client(session: Session, client_id: str, scopes: Collection[str], hall: str | None = None) -> Client:
    """Give a client more scopes, or another hall, and return it. Its tokens have them from the next one on. Raise
    `InvalidInput` for an unknown id, and if the client may not have them."""
    client = _require_client(session, client_id)
    granted = replace(add_scopes(client, scopes), hall=hall or client.hall)
    require_valid_client(granted)
    store.save_client(session, granted)
    return granted


def rotate_client_secret(session: Session, client_id: str, now: datetime, *, immediately: bool = False) -> str:
    """Give a client a new secret, and return it. The old one works for another day. With `immediately`, all older ones
    stop now. Raise `InvalidInput`."""
    client = _require_client(session, client_id)
    # the platform's own secrets come from its settings, and a client that has registered itself keeps its own
    if client.secret_hash is None or client.id in platform_clients.NAMES or client.has_registered_itself:
        raise InvalidInput([Fault(pointer="/id", rule="rotation", value="impossible")])
    # a form that is sent twice would otherwise end the secret that the program still uses
    if not immediately and client.is_rotating(now):
        raise InvalidInput([Fault(pointer="/immediately", rule="rotation", value="running")])
    secret = new_secret()
    client_store.replace_secret(session, client_id, hash_secret(secret), None if immediately else now + SECRET_OVERLAP)
    return secret


def disable_client(session: Session, client_id: str) -> None:
    """Disable a client. It gets no more tokens, and its connections to the message broker are closed. Raise
    `InvalidInput` for an unknown id."""
    client = _require_client(session, client_id)
    store.set_client_end(session, client_id, is_disabled=True, ends_at=client.ends_at)


def enable_client(session: Session, client_id: str, ends_at: datetime | None, now: datetime) -> None:
    """Let a client get tokens again, until `ends_at` or else until the end that it had before. Raise `InvalidInput` for
    an unknown id, or if the end is in the past."""
    ends_at = ends_at or _require_client(session, client_id).ends_at
    if ends_at is not None and ends_at <= now:
        raise InvalidInput([Fault(pointer="/until", rule="formatMinimum", value=f"{now:%Y-%m-%d}")])
    store.set_client_end(session, client_id, is_disabled=False, ends_at=ends_at)


def _require_client(session: Session, client_id: str) -> Client:
    client = client_store.lock_client(session, client_id)
    if client is None:
        raise InvalidInput([Fault(pointer="/id", rule="exists", value=client_id)])
    return client


def save_platform_clients(session: Session, base_url: str, secrets: Mapping[str, str]) -> tuple[str, ...]:
    """Create or update the clients of the platform's own components, and return their names. Production needs them,
    too.

    This is idempotent.
    """
    hashes = {name: hash_secret(secret) for name, secret in secrets.items()}
    clients = platform_clients.clients_of(base_url, hashes)
    for client in clients:
        known = store.get_client(session, client.id)
        new = platform_clients.updated_client(known, client) if known else client
        require_valid_client(new)
        store.save_client(session, new)
    return tuple(client.id for client in clients)


def remove_expired(database: Database, now: datetime) -> None:
    """Remove all data that has expired.

    Each kind of data is removed in its own transaction. In a single transaction, this could deadlock with a sign-in
    that locks the same rows in another order.
    """
    for remove in _REMOVERS:
        with database.transaction() as session:
            remove(session, now)


_REMOVERS = (
    oauth_store.remove_expired,
    access_changes.remove_expired,
    device_store.remove_expired,
    factor_store.remove_expired,
    code_store.remove_expired,
    limit_store.remove_full,
    recovery_store.remove_expired,
    notice_store.remove_expired,
    request_store.remove_expired,
    mandate_store.forget_named,
    companies.remove_expired,
    invited.remove_expired,
    presence_store.remove_expired,
    counter_visits.remove_expired,
    registrations_under_way.remove_expired,
    unsent_store.remove_expired,
    upstream_store.remove_expired,
    first_operator_store.remove_expired,
    sessions.remove_old_notices,
    signing_keys.remove_retired,
    cooldown_keys.prune,
)


def seed_demo(call: Call, notify_secret: str, library_url: str | None = None) -> None:
    """Create the accounts and clients of the demo. Accounts that exist stay as they are, and clients that exist are
    updated.

    Raise `DemoDataInProduction` unless this is a local platform.
    """
    configuration = call.configuration
    if configuration.environment != "local":
        raise DemoDataInProduction(configuration.environment)
    with call.transaction() as tx:
        for client in demo.clients(configuration.base_url, hash_secret(demo.CLIENT_SECRET)):
            require_valid_client(client)
            store.save_client(tx.session, client)
        if library_url:
            store.save_client(tx.session, demo.library(library_url, hash_secret(demo.CLIENT_SECRET)))
        save_platform_clients(tx.session, configuration.base_url, {"notify": notify_secret})
        missing = [user for user in demo.ACCOUNTS if store.get_password_hash(tx.session, user.username) is None]
    # their passwords are the same, and each hash takes 25 ms
    remembering = replace(call, offload=cache(call.offload))
    for account in missing:
        # another process may create the same accounts at this moment
        with suppress(UsernameTaken):
            register_account(remembering, account, demo.PARTICULARS[account.username], demo.PASSWORD)
    with call.transaction() as tx:
        for username, particulars in demo.PARTICULARS.items():
            _confirm(tx, username, particulars)
        _seed_company(tx)


def _seed_company(tx: Transaction) -> None:
    session, number = tx.session, str(demo.PARTICULARS[demo.COMPANY_OWNER].id_number)
    owner = persons.find(session, tx.keys.vault, ID_NUMBER, number)
    if owner is None:
        return
    companies.lock(session, owner)
    licence = Licence(demo.COMPANY_CODE, demo.COMPANY_NAME, demo.COMPANY_ADDRESS)
    company, is_new = companies.open_company(session, licence, tx.now)
    if is_new:
        persons.raise_level(session, owner, IN_PERSON, "demo", None, tx.now)
        representatives.appoint(tx, company.subject, owner, licence, REGISTRY)


def _confirm(tx: Transaction, username: str, particulars: Particulars) -> None:
    """Mark a demo account's phone number, email address and ID number as confirmed, as if the person and a register had
    confirmed them. Do nothing if another account has confirmed one of them."""
    session, vault = tx.session, tx.keys.vault
    known = store.get_password_hash(session, username)
    if known is None or len(persons.list_confirmed(session, known[0])) == len(particulars.items()):
        return
    if all(persons.is_free(session, vault, known[0], kind, value) for kind, value in particulars.items()):
        persons.save(session, vault, known[0], particulars, confirmed_at=tx.now)
        persons.raise_level(session, known[0], CHECKED, "demo", None, tx.now)
