"""Pushed authorization requests (PAR, RFC 9126), which a client sends directly to the provider. The browser then only
brings a reference to the request.

The browser must come with the reference within 75 seconds. After that, the person has 15 minutes to sign in and agree.
The reference works until the request is answered. If somebody presses a button of the last page twice, the browser only
uses the second response, so the first response is sent again.
"""

from __future__ import annotations

import json
from datetime import timedelta
from typing import Any
from urllib.parse import urlencode

from authlib.consts import default_json_headers
from authlib.oauth2 import OAuth2Error
from authlib.oauth2.rfc6749 import InvalidRequestError

from services.identity.core.encryption import Cipher, DecryptionError, hash_secret, new_secret
from services.identity.oauth import dpop, store
from services.identity.oauth.endpoints import authorization_request, response_modes
from services.identity.oauth.http import HttpRequest, HttpResponse, ProviderRequest, http_response
from services.identity.oauth.server import Provider

Page = dict[str, Any]

PREFIX = "urn:ietf:params:oauth:request_uri:"
LIFETIME = timedelta(seconds=75)
SIGN_IN_TIME = timedelta(minutes=15)
REPEAT_WINDOW = timedelta(minutes=1)
MAX_LENGTH = 16_000

_CREDENTIALS = ("client_secret", "client_assertion", "client_assertion_type")


class RequestUriInvalid(OAuth2Error):
    """The reference to a request for a sign-in is unknown, expired or already used (OpenID Connect Core, section
    3.1.2.6). The error is shown to the person, because there is no validated redirect URI of the client to which it
    could be sent."""

    error = "invalid_request_uri"
    description = "The request_uri is unknown, of another client, used, or too old. The client must push its request."


def push(provider: Provider, http: HttpRequest) -> HttpResponse:
    """Check and save a request for a sign-in that a client has sent directly, and return a reference to it. If the
    request is wrong, raise the same `OAuth2Error` as the authorization endpoint."""
    request = ProviderRequest(http)
    client_id = provider.authenticate_client(request, None, "par").get_client_id()
    _require_pushable(request, client_id)
    reference = new_secret()
    try:
        authorization_request.read(provider, request, reference)
    except OAuth2Error as error:
        # the client gets the error in this response, so there is no redirect URI to which a browser must take it
        error.redirect_uri = error.state = None
        raise
    stored = {name: value for name, value in request.payload.pairs if name not in _CREDENTIALS}
    if jkt := dpop.offered_key(provider, request):
        stored["dpop_jkt"] = jkt
    parameters = urlencode(stored | {"client_id": client_id})
    store.add_pushed_request(provider.session, hash_secret(reference), client_id, parameters, provider.now + LIFETIME)
    body = {"request_uri": PREFIX + reference, "expires_in": int(LIFETIME.total_seconds())}
    return http_response(201, body, default_json_headers)


def _require_pushable(request: ProviderRequest, client_id: str) -> None:
    parameters = request.payload.data
    # a request that is sent directly must not itself refer to another one (RFC 9126, section 2.1)
    if "request_uri" in parameters:
        raise InvalidRequestError("A pushed request must not have a 'request_uri'.")
    if parameters.get("client_id", client_id) != client_id:
        raise InvalidRequestError("The 'client_id' must be that of the client that pushes the request.")
    if sum(len(name) + len(value) for name, value in request.payload.pairs) > MAX_LENGTH:
        raise InvalidRequestError(f"The request is longer than {MAX_LENGTH} characters.")


def is_pushed(request: ProviderRequest) -> bool:
    return request.payload.data.get("request_uri", "").startswith(PREFIX)


def open_pushed(provider: Provider, request: ProviderRequest) -> ProviderRequest:
    """Return the request to which the browser's reference leads. Other parameters that the browser brings are ignored.
    Raise `RequestUriInvalid`.

    The request stays locked until the transaction ends. So if two browsers come with the same reference, only the first
    one can use it.
    """
    parameters = request.payload.data
    uri_hash, client_id = _hash_of(request), parameters.get("client_id", "")
    until = provider.now + SIGN_IN_TIME
    pushed = store.open_pushed_request(provider.session, uri_hash, client_id, provider.now, until)
    if pushed is None:
        raise RequestUriInvalid
    return ProviderRequest(HttpRequest("GET", f"{request.uri.partition('?')[0]}?{pushed}", {}))


def spend(provider: Provider, request: ProviderRequest, page: Page, browser: str | None) -> None:
    """Invalidate a request whose response was `page`, also if it was refused. Each reference may be used only once
    (RFC 9126, section 7.3).

    If a person has agreed or refused, `browser` is the hash of their session. Only this browser gets the response once
    more.
    """
    if browser is None:
        store.remove_pushed_request(provider.session, _hash_of(request))
        return
    encrypted = _cipher(request).encrypt(json.dumps(page).encode(), browser.encode())
    store.save_pushed_response(provider.session, _hash_of(request), encrypted, provider.now + REPEAT_WINDOW)


def first_response(provider: Provider, request: ProviderRequest, browser: str) -> Page | None:
    """Return the response that this browser has got a moment ago, or None. It is not repeated if the client has used
    its code already, because a client that uses a code twice loses its tokens."""
    client_id = request.payload.data.get("client_id", "")
    encrypted = store.get_pushed_response(provider.session, _hash_of(request), client_id, provider.now)
    if encrypted is None:
        return None
    try:
        page: Page = json.loads(_cipher(request).decrypt(encrypted, browser.encode()))
    except DecryptionError:
        return None
    code = response_modes.code_in(page)
    is_good = code is None or store.is_code_unused(provider.session, hash_secret(code))
    return page if is_good else None


def _cipher(request: ProviderRequest) -> Cipher:
    return Cipher(request.payload.data["request_uri"].removeprefix(PREFIX), "pushed-answers")


def _hash_of(request: ProviderRequest) -> str:
    return hash_secret(request.payload.data["request_uri"].removeprefix(PREFIX))
