"""The first-party OAuth clients of the platform's own components, for production and for local platforms."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Final

from services.identity.core.clients.domain import (
    AUTHORIZATION_CODE,
    CLIENT_CREDENTIALS,
    DEVICE_CODE,
    REFRESH_TOKEN,
    SECRET_AUTH_METHODS,
    TOKEN_EXCHANGE,
    Client,
)

NAMES: Final = ("notify", "web", "hall", "app-pages", "kiosk")

PERSONAL: Final = ("openid", "profile", "email", "offline_access", "cases")
"""The scopes of clients that people use themselves, such as the pages and the kiosk."""


def clients_of(base_url: str, secret_hashes: Mapping[str, str]) -> tuple[Client, ...]:
    """Return the clients of the platform's own components for which there is a secret in `secret_hashes`. With `web`,
    the client of the kiosk is returned, too, which needs no secret."""
    made = []
    if "notify" in secret_hashes:
        made.append(notify(secret_hashes["notify"]))
    if "web" in secret_hashes:
        made += [web(secret_hashes["web"], base_url), kiosk()]
    if "hall" in secret_hashes:
        made.append(hall(secret_hashes["hall"], base_url))
    if "app-pages" in secret_hashes:
        made.append(app_pages(secret_hashes["app-pages"], base_url))
    return tuple(made)


def notify(secret_hash: str) -> Client:
    """Return the client of the service `notify`, which asks this service for people's phone numbers and email
    addresses. It authenticates with its own token, like any other client."""
    return Client(
        "notify",
        "消息服务",
        secret_hash,
        SECRET_AUTH_METHODS,
        grants=(CLIENT_CREDENTIALS,),
        scopes=("contacts", "codes"),
    )


def web(secret_hash: str, base_url: str) -> Client:
    return _pages("web", "web", "政务服务网", secret_hash, base_url)


def hall(secret_hash: str, base_url: str) -> Client:
    return _pages("hall", "hall", "政务大厅", secret_hash, f"{base_url}/hall")


def app_pages(secret_hash: str, base_url: str) -> Client:
    """Return the client of the pages at `/app/`. Its id is not `app`, because that is the native app on people's
    phones. That one is a public client, which has no secret."""
    return _pages("app-pages", "app", "掌上政务", secret_hash, f"{base_url}/app")


def kiosk() -> Client:
    return Client(
        "kiosk", "自助机", grants=(DEVICE_CODE, REFRESH_TOKEN), scopes=PERSONAL, first_party=True, channel="kiosk"
    )


def _pages(client_id: str, channel: str, name: str, secret_hash: str, url: str) -> Client:
    """Return the client of the gateway's pages in one channel. It belongs to the platform itself (`first_party`), so
    people are not asked for consent."""
    return Client(
        client_id,
        name,
        secret_hash,
        SECRET_AUTH_METHODS,
        (f"{url}/callback",),
        (f"{url}/",),
        grants=(AUTHORIZATION_CODE, REFRESH_TOKEN, TOKEN_EXCHANGE),
        scopes=PERSONAL,
        first_party=True,
        channel=channel,
    )


def updated_client(existing: Client, required: Client) -> Client:
    """Return the existing client `existing`, with the values from `required` that this release of the platform needs.
    All other values stay as an operator has set them."""
    return replace(
        existing,
        secret_hash=required.secret_hash,
        auth_methods=required.auth_methods,
        redirect_uris=required.redirect_uris,
        post_logout_uris=required.post_logout_uris,
        grants=required.grants,
        scopes=required.scopes,
        first_party=required.first_party,
        channel=required.channel,
    )
