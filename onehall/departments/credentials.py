"""Gets access tokens for the broker and for the API from the platform, by OAuth 2.0 client credentials.

The request for a token follows RFC 6749, section 4.4. Its URL is read from the platform's discovery document (OpenID
Connect Discovery 1.0, section 4). A request for a token for the broker says so with the parameter `resource` (RFC
8707).
"""

from __future__ import annotations

import json
import re
import threading
import time
from base64 import b64encode
from collections.abc import Callable
from contextlib import closing, suppress
from dataclasses import dataclass, field
from http.client import HTTPException
from typing import Any
from urllib.parse import quote_plus, urlencode, urlsplit

from onehall.departments.errors import AccessRefused, InvalidAddress, ProviderUnreachable
from onehall.departments.servers import Server

RESOURCE = "urn:onehall:rabbitmq"
SCOPE = "events"

_TIMEOUT_SECONDS = 5.0
_RETRY_SECONDS = 10.0
_HOUR = 3_600.0
_MAX_BYTES = 65_536
_MAX_ISSUER_SHOWN = 200
_OK, _BAD_REQUEST, _UNAUTHORIZED = 200, 400, 401
THIS_MACHINE = frozenset({"127.0.0.1", "::1", "localhost"})
_ERROR_CODE = re.compile(r"[a-z_]{1,40}")

# the error codes of RFC 6749, section 5.2. `invalid_target` is from RFC 8707, section 2
_ADVICE = {
    "invalid_client": "check its name and secret, or ask the platform's operator if it was disabled",
    "unauthorized_client": "ask the platform's operator for the grant 'client_credentials'",
    "invalid_scope": f"ask the platform's operator for the scope {SCOPE!r}",
    "invalid_target": f"only a client of a department or an organisation with the scope {SCOPE!r} may use the broker",
}


@dataclass(frozen=True, slots=True)
class AccessToken:
    """An access token for the broker or for the API. `value` is the token itself. It is valid for `lifetime` seconds,
    until `ends_at` on the monotonic clock."""

    value: str = field(repr=False)
    lifetime: float
    ends_at: float

    @property
    def renew_after(self) -> float:
        """After how many seconds the token is renewed: two thirds of its lifetime. The last third is a reserve, in case
        the server that issues tokens cannot be reached."""
        return self.lifetime * 2 / 3

    @property
    def is_old(self) -> bool:
        return time.monotonic() >= self.ends_at - self.lifetime + self.renew_after

    @property
    def has_ended(self) -> bool:
        return time.monotonic() >= self.ends_at


@dataclass(frozen=True, slots=True)
class ClientCredentials:
    """The id and the secret with which a department's client gets access tokens. `issuer` is the platform's URL. It
    must be the same as the URL that the platform's discovery document gives."""

    issuer: str
    client_id: str
    client_secret: str = field(repr=False)

    def __post_init__(self) -> None:
        _require_safe("issuer", self.issuer)

    def fetch_token(self) -> AccessToken:
        """Request a new access token for the broker. This takes a few seconds at most.

        Raises `ProviderUnreachable` if a retry may help, otherwise `AccessRefused` or `InvalidAddress`.
        """
        return self._fetch({"scope": SCOPE, "resource": RESOURCE})

    def fetch_api_token(self) -> AccessToken:
        """Request a new access token for the API. It has all scopes that this client may have. Raises the same errors
        as `fetch_token`."""
        return self._fetch({})

    def _fetch(self, params: dict[str, str]) -> AccessToken:
        endpoint = self._discover()
        # measure the lifetime from before the request. The token is issued a little later, so it never expires before
        # `ends_at`
        requested_at = time.monotonic()
        status, payload = self._request_json(
            endpoint,
            urlencode({"grant_type": "client_credentials", **params}),
            {"Authorization": f"Basic {self._basic}", "Content-Type": "application/x-www-form-urlencoded"},
        )
        if status in (_BAD_REQUEST, _UNAUTHORIZED) and isinstance(payload.get("error"), str):
            raise self._refusal(payload["error"])
        if status != _OK:
            raise ProviderUnreachable(f"the provider at {self.issuer} gave no token (HTTP status {status})")
        return self._read_token(payload, requested_at)

    @property
    def _basic(self) -> str:
        """Return the client's id and secret in the form for the header `Authorization: Basic` (RFC 6749, section
        2.3.1): each is form-encoded first, then both are joined by a colon and encoded in Base64."""
        return b64encode(f"{quote_plus(self.client_id)}:{quote_plus(self.client_secret)}".encode()).decode()

    def _discover(self) -> str:
        status, document = self._request_json(f"{self.issuer.rstrip('/')}/.well-known/openid-configuration")
        if status != _OK:
            raise ProviderUnreachable(
                f"no provider answers at {self.issuer} (HTTP status {status}): check the issuer's address"
            )
        # the document must give the same URL that we requested (OpenID Connect Discovery, section 4.3). Otherwise
        # another server could pretend to be the platform. Only a slash at the end may differ
        named = str(document.get("issuer"))
        if named.rstrip("/") != self.issuer.rstrip("/"):
            # the URL comes from an unknown server. `repr` keeps it on one line, and writes control characters as text,
            # so that they cannot affect the terminal
            raise InvalidAddress(
                f"the provider at {self.issuer} gives {named[:_MAX_ISSUER_SHOWN]!r} as its own address:"
                " check the issuer"
            )
        endpoint = document.get("token_endpoint")
        if not isinstance(endpoint, str):
            raise ProviderUnreachable(f"the provider at {self.issuer} names no token endpoint")
        _require_safe("token endpoint", endpoint)
        return endpoint

    def _request_json(
        self, url: str, body: str | None = None, headers: dict[str, str] | None = None
    ) -> tuple[int, dict[str, Any]]:
        """Send an HTTP request, and return the status and the JSON object of the response. The object is empty if the
        response's body is not a JSON object. Redirects are not followed."""
        try:
            status, content = _exchange(url, body, headers or {})
        except (OSError, HTTPException) as error:
            raise ProviderUnreachable(
                f"no provider answers at {self.issuer} ({type(error).__name__}): check the address and the network"
            ) from error
        try:
            payload = json.loads(content)
        except ValueError, RecursionError:
            payload = None
        return status, payload if isinstance(payload, dict) else {}

    def _refusal(self, code: str) -> AccessRefused:
        known = code if _ERROR_CODE.fullmatch(code) else "unreadable error"
        advice = _ADVICE.get(known, "ask the platform's operator")
        return AccessRefused(f"the provider at {self.issuer} refused client {self.client_id!r} ({known}): {advice}")

    def _read_token(self, payload: dict[str, Any], requested_at: float) -> AccessToken:
        value, lifetime = payload.get("access_token"), payload.get("expires_in")
        if not isinstance(value, str) or not value or type(lifetime) is not int or lifetime < 1:
            raise ProviderUnreachable(f"the provider at {self.issuer} gave no token with a lifetime")
        return AccessToken(value, lifetime, requested_at + lifetime)


@dataclass(frozen=True, slots=True)
class PersonToken:
    """The access token of a person who has signed in to the department's application. Requests with it are made in this
    person's name.

    This library does not renew the token. The application does that, because it signs people in.
    """

    issuer: str
    access_token: str = field(repr=False)

    def __post_init__(self) -> None:
        _require_safe("issuer", self.issuer)

    def fetch_api_token(self) -> AccessToken:
        return AccessToken(self.access_token, _HOUR, time.monotonic() + _HOUR)


class KeptToken:
    """A thread-safe cache for an access token, which replaces it before it expires. While no new token can be fetched,
    the old one is used until it expires."""

    def __init__(self, fetch: Callable[[], AccessToken]) -> None:
        self._fetch = fetch
        self._token: AccessToken | None = None
        self._next_attempt = 0.0
        self._lock = threading.Lock()

    def get(self, refused: AccessToken | None = None) -> AccessToken:
        """Return the access token. If it has expired, or if it is the one in `refused` that a server no longer accepts,
        return a new one. Raises the same errors as `ClientCredentials.fetch_token`."""
        with self._lock:
            token = None if self._token is refused else self._token
            if token is None or token.has_ended:
                token = self._fetch()
            elif token.is_old and time.monotonic() > self._next_attempt:
                self._next_attempt = time.monotonic() + _RETRY_SECONDS
                with suppress(ProviderUnreachable):
                    token = self._fetch()
            self._token = token
            return token


def _require_safe(what: str, url: str) -> None:
    """Raise `InvalidAddress` if the client's secret must not be sent to this URL. It may only be sent over TLS, or
    within this machine (RFC 6749, section 3.2). `what` names the URL in the error's text."""
    try:
        parts = urlsplit(url)
        host, _ = parts.hostname, parts.port
    except ValueError as error:
        raise InvalidAddress(f"the {what} must have the form https://host") from error
    if not host or parts.username or parts.query or parts.fragment:
        raise InvalidAddress(f"the {what} must have the form https://host")
    if parts.scheme != "https" and (parts.scheme != "http" or host not in THIS_MACHINE):
        raise InvalidAddress(f"the {what} must begin with https:// (http:// works on this machine only)")


def _exchange(url: str, body: str | None, headers: dict[str, str]) -> tuple[int, bytes]:
    with closing(Server(url).connect(_TIMEOUT_SECONDS)) as connection:
        connection.request(
            "GET" if body is None else "POST", urlsplit(url).path, body, headers | {"Accept": "application/json"}
        )
        response = connection.getresponse()
        return response.status, response.read(_MAX_BYTES)
