"""Authenticates clients (RFC 6749, section 2.3), in the same way for all endpoints."""

from __future__ import annotations

import base64
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime
from urllib.parse import unquote_plus

from authlib.oauth2 import OAuth2Error
from authlib.oauth2.rfc6749 import InvalidClientError, InvalidRequestError

from services.identity.core.clients.domain import KEY_AUTH_METHODS, Client
from services.identity.core.encryption import is_secret
from services.identity.oauth.clients import client_assertion
from services.identity.oauth.clients.authlib_client import RegisteredClient
from services.identity.oauth.clients.rate_limits import ClientLimits
from services.identity.oauth.http import ProviderRequest


class ClientNotAuthentic(InvalidClientError):
    """The client could not prove who it is. The response has the status 401 and the header `WWW-Authenticate`.

    RFC 6749, section 5.2 requires this header only if the client used `Authorization`. We always send it, because every
    response with 401 needs it (RFC 9110, section 15.5.2).
    """

    status_code = 401
    description = "Client authentication failed."

    def get_headers(self) -> list[tuple[str, str]]:
        return [*OAuth2Error.get_headers(self), ("WWW-Authenticate", 'Basic realm="onehall"')]


@dataclass(frozen=True, slots=True)
class Credentials:
    """What a request contains to authenticate the client. `proof` is a secret or a signed assertion, or None for a
    public client.

    `verbatim` is the secret exactly as it was in the header `Authorization`, for clients that do not encode it as they
    should.
    """

    method: str
    client_id: str | None
    proof: str | None = None
    verbatim: str | None = None


FindClient = Callable[[str], RegisteredClient | None]
AcceptAssertion = Callable[[Client, str], bool]
"""A function that returns whether a signed assertion is valid for this client. It accepts each assertion only once."""


def authenticate_client(
    find_client: FindClient,
    accept_assertion: AcceptAssertion,
    request: ProviderRequest,
    now: datetime,
    limits: ClientLimits | None = None,
) -> RegisteredClient:
    """Authenticate the client that has sent the request, and return it. Set `request.auth_method` to the method that it
    used. Raise `ClientNotAuthentic`, or `TooManyRequests` after too many failures."""
    given = _credentials(request)
    if limits is not None and given.client_id and given.proof is not None:
        limits.require_client(given.client_id)
    client = find_client(given.client_id) if given.client_id else None
    if client is None or not _is_authentic(client.registration, given, accept_assertion, now):
        if limits is not None and given.client_id:
            limits.count_wrong_proof(given.client_id)
        raise ClientNotAuthentic
    request.auth_method = given.method
    return client


def _credentials(request: ProviderRequest) -> Credentials:
    form, header = request.form, request.headers.get("Authorization")
    posted_id, secret, assertion = form.get("client_id"), form.get("client_secret"), form.get("client_assertion")
    # a request must not contain more than one proof of the client (RFC 6749, section 2.3)
    if sum(proof is not None for proof in (header, secret, assertion)) > 1:
        raise InvalidRequestError("More than one way of client authentication was used.")
    if header is not None:
        given = _read_basic(header)
    elif assertion is not None:
        given = _read_assertion(form.get("client_assertion_type"), assertion)
    else:
        given = Credentials("client_secret_post" if secret else "none", posted_id, secret)
    # with an assertion, `client_id` is not needed. If it is there, it must name the same client (RFC 7523, section 3)
    if posted_id and given.client_id and posted_id != given.client_id:
        raise InvalidRequestError("More than one client is named in the request.")
    return given


def _read_assertion(kind: str | None, assertion: str) -> Credentials:
    if kind != client_assertion.TYPE:
        raise InvalidRequestError(f"The 'client_assertion_type' must be {client_assertion.TYPE}.")
    return Credentials("private_key_jwt", client_assertion.claimed_client(assertion), assertion)


def _read_basic(header: str) -> Credentials:
    """Read the client's id and secret from the header `Authorization: Basic`. Both should be form-encoded (RFC 6749,
    section 2.3.1), but many libraries do not do this. So the secret is also kept as it was sent."""
    scheme, _, encoded = header.partition(" ")
    if scheme.lower() != "basic":
        return _NOBODY
    try:
        client_id, _, secret = base64.b64decode(encoded, validate=True).decode().partition(":")
    except ValueError:
        return _NOBODY
    client_id = unquote_plus(client_id)
    if "\0" in client_id:
        return _NOBODY
    if not secret:
        # an empty secret counts as none, as in a form. Some libraries send this header for public clients, too
        return Credentials("none", client_id)
    return Credentials("client_secret_basic", client_id, unquote_plus(secret), verbatim=secret)


_NOBODY = Credentials("client_secret_basic", None)


def _is_authentic(client: Client, given: Credentials, accept_assertion: AcceptAssertion, now: datetime) -> bool:
    if given.method not in client.auth_methods:
        return False
    if given.method in KEY_AUTH_METHODS:
        return given.proof is not None and accept_assertion(client, given.proof)
    if client.secret_hash is None:
        return given.method == "none"
    secrets = [secret for secret in (given.proof, given.verbatim) if secret is not None]
    return any(is_secret(secret, known) for secret in secrets for known in client.list_secret_hashes(now))
