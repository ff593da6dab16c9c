"""Lets clients register themselves (dynamic client registration, RFC 7591), and change their registration later (RFC
7592).

To register, a client needs a token from an operator (initial access token). It then gets another token, with which it
can change its registration. With every change it gets a new one.
"""

from __future__ import annotations

import json
from dataclasses import replace
from typing import Any
from urllib.parse import unquote, urlsplit

from authlib.consts import default_json_headers
from authlib.oauth2.rfc6750.errors import InvalidTokenError

from onehall.contracts.actors import new_client_id
from services.identity.core import store
from services.identity.core.client_store import lock_client
from services.identity.core.clients.domain import SECRET_AUTH_METHODS, Client
from services.identity.core.encryption import hash_secret, is_secret, new_secret
from services.identity.core.text_validation import is_text
from services.identity.oauth.clients import registration_store
from services.identity.oauth.clients.client_metadata import (
    MetadataInvalid,
    metadata_of,
    read_metadata,
    require_consistent,
)
from services.identity.oauth.http import HttpRequest, HttpResponse, http_response
from services.identity.oauth.server import Provider
from services.identity.oauth.userinfo import TokenMissing

PATH = "/oauth/register"
MAX_LENGTH = 64_000

_OURS = ("registration_access_token", "registration_client_uri", "client_secret_expires_at", "client_id_issued_at")


def register(provider: Provider, request: HttpRequest) -> HttpResponse:
    """Register a client (RFC 7591, section 3). If the registration is refused, the operator's token can be used
    again."""
    token_hash = hash_secret(_bearer_token(request))
    if not registration_store.lock_initial_access_token(provider.session, token_hash, provider.now):
        raise InvalidTokenError
    fields = read_metadata(_document(request))
    client_id = new_client_id()
    client, secrets_shown = _with_secrets(Client(client_id, fields.pop("name") or client_id, **fields))
    require_consistent(client)
    store.add_client(provider.session, client)
    registration_store.spend_initial_access_token(provider.session, token_hash)
    return _information(provider, 201, client, secrets_shown)


def manage(provider: Provider, request: HttpRequest) -> HttpResponse:
    """Show (GET), change (PUT) or delete (DELETE) a client's registration at its own request (RFC 7592, section 2)."""
    client = _require_own(provider, request)
    match request.method:
        case "PUT":
            return _update(provider, request, client)
        case "DELETE":
            _retire(provider, client)
            return http_response(204, "", [("Cache-Control", "no-store")])
        case _:
            # each response must contain the token (RFC 7592, section 3). Only its hash is stored, so return the one
            # from the request
            token = {"registration_access_token": _bearer_token(request)}
            return _information(provider, 200, client, token)


def _update(provider: Provider, request: HttpRequest, client: Client) -> HttpResponse:
    """Change a client's registration (RFC 7592, section 2.2). The client must send all its fields again, because those
    that it leaves out are removed."""
    document = _document(request)
    if document.get("client_id") != client.id:
        raise MetadataInvalid("client_id must be the one that was registered.")
    if any(name in document for name in _OURS):
        raise MetadataInvalid(f"Leave these out, because the server sets them: {' '.join(_OURS)}.")
    secret = document.get("client_secret")
    if secret is not None and not (client.secret_hash and is_secret(str(secret), client.secret_hash)):
        raise MetadataInvalid("client_secret must be the current one, or left out.")
    # if the client does not name an algorithm, its ID tokens keep the present one
    fields = read_metadata({"id_token_signed_response_alg": client.id_token_alg} | document)
    fields["name"] = fields["name"] or client.id
    changed, secrets_shown = _with_secrets(replace(client, **fields))
    require_consistent(changed)
    store.save_client(provider.session, changed)
    return _information(provider, 200, changed, secrets_shown)


def _retire(provider: Provider, client: Client) -> None:
    """Delete a client's registration at its own request (RFC 7592, section 2.3). The row stays in the database, without
    secrets and keys, because entries of access logs refer to the client."""
    nobody = replace(client, secret_hash=None, jwks=None, auth_methods=("none",), registration_hash=None)
    store.save_client(provider.session, nobody)
    store.set_client_end(provider.session, client.id, is_disabled=True, ends_at=client.ends_at)
    registration_store.end_grants(provider.session, client.id, provider.now)


def _with_secrets(client: Client) -> tuple[Client, dict[str, Any]]:
    """Give the client a new token for changing its registration. Also give it a secret if it needs one and has none.
    Return the client, and what it must be sent: the new token and the new secret. The database has only their
    hashes."""
    token = new_secret()
    shown: dict[str, Any] = {"registration_access_token": token}
    secret_hash = client.secret_hash
    if client.auth_methods[0] not in SECRET_AUTH_METHODS:
        secret_hash = None
    elif secret_hash is None:
        shown |= {"client_secret": new_secret(), "client_secret_expires_at": 0}
        secret_hash = hash_secret(shown["client_secret"])
    return replace(client, secret_hash=secret_hash, registration_hash=hash_secret(token)), shown


def _require_own(provider: Provider, request: HttpRequest) -> Client:
    """Return the client that wants to see or change its registration, after checking its token. If there is no such
    client, the error is the same as for a wrong token (RFC 7592, section 2.1)."""
    client_id = unquote(urlsplit(request.url).path.removeprefix(f"{PATH}/"))
    token = _bearer_token(request)
    # of two changes with the same token, the second is refused, because the first has replaced the token
    client = lock_client(provider.session, client_id) if is_text(client_id) else None
    if client is None or not client.is_live(provider.now) or client.registration_hash is None:
        raise InvalidTokenError
    if not is_secret(token, client.registration_hash):
        raise InvalidTokenError
    return client


def _information(provider: Provider, status: int, client: Client, secrets_shown: dict[str, Any]) -> HttpResponse:
    """Return the response that describes the client's registration (RFC 7591, section 3.2.1; RFC 7592, section 3)."""
    where = {"registration_client_uri": f"{provider.issuer.url}{PATH}/{client.id}"}
    return http_response(status, metadata_of(client) | where | secrets_shown, default_json_headers)


def _bearer_token(request: HttpRequest) -> str:
    scheme, _, token = request.headers.get("Authorization", "").partition(" ")
    if scheme.lower() != "bearer" or not token.strip():
        raise TokenMissing
    return token.strip()


def _document(request: HttpRequest) -> dict[str, Any]:
    if len(request.body) > MAX_LENGTH:
        raise MetadataInvalid(f"The document is longer than {MAX_LENGTH} characters.")
    try:
        # some clients write a byte order mark at the beginning, which may be ignored (RFC 8259, section 8.1)
        document = json.loads(request.body.removeprefix("\ufeff"))
    except ValueError, RecursionError:
        raise MetadataInvalid("The body must be JSON.") from None
    if not isinstance(document, dict):
        raise MetadataInvalid("The body must be a JSON object.")
    # an empty field means the same as a missing one (RFC 7592, section 2.2)
    return {name: value for name, value in document.items() if value not in (None, "")}
