"""HTTP client that asks the population register whether an identity document belongs to a name. Each register can be
used that has the following HTTP interface.

`POST <url>/oauth/token` returns a token for client credentials (RFC 6749, section 4.4). With it, `POST
<url>/v1/identity-checks` takes `{"name", "id_number"}`, and responds with `{"result": "match" | "no-match"}`. When its
rate limit is exceeded, it responds with 429 with `Retry-After`. The URL must begin with https, except on a local
platform.

For people without an ID number, the request contains `{"name", "document": {"kind", "number"}}` instead, and for a
passport also its `country`. A register that does not have such documents responds with 400 or 422.
"""

from __future__ import annotations

import logging
import time
from collections.abc import Callable
from enum import StrEnum
from typing import Any
from urllib.parse import quote_plus

import httpx2

from chassis.net.ca_bundle import authorities_for
from chassis.net.proxy_transport import Proxied
from chassis.observability import dependency_health
from onehall.contracts import typed
from onehall.contracts.identity_documents import ID_NUMBER, parts
from onehall.contracts.records.protocol import read_token

log = logging.getLogger(__name__)

_TIMEOUT_SECONDS = 5.0
_UNSUPPORTED_STATUSES = (httpx2.codes.BAD_REQUEST, httpx2.codes.UNPROCESSABLE_CONTENT)
_TOKEN_MARGIN_SECONDS = 30
_MAX_RESPONSE_BYTES = 10_000
_MAX_BACKOFF_SECONDS = 60


class Outcome(StrEnum):
    """The population register's response, or why there is none. `limited` means that its rate limit was
    exceeded, and `not-kept` that it has no documents of this kind."""

    MATCH = "match"
    NO_MATCH = "no-match"
    UNAVAILABLE = "unavailable"
    LIMITED = "limited"
    NOT_KEPT = "not-kept"


class Registry:
    """A client for the population register. If the register's rate limit is exceeded, the client backs off for a while.
    `now` is a monotonic clock in seconds."""

    dependency = dependency_health.REGISTER_OF_PERSONS
    scope = "identity-checks"

    def __init__(
        self, http: httpx2.Client, client_id: str, secret: str, now: Callable[[], float] = time.monotonic
    ) -> None:
        self._http = http
        self._credentials = (quote_plus(client_id), quote_plus(secret))
        self._now = now
        self._token: tuple[str, float] = ("", 0)
        self._paused_until = 0.0

    def check(self, name: str, number: str, kind: str = ID_NUMBER) -> Outcome:
        """Ask the population register whether this document belongs to this name. Do not call this in a transaction. It
        may need two responses from the register, and waits up to five seconds for each."""
        return self.ask(person_of(name, kind, number))[0]

    def ask(self, payload: dict[str, Any]) -> tuple[Outcome, dict[str, Any]]:
        """Return the outcome, and the body of the response if it has a result."""
        if self._now() < self._paused_until:
            return Outcome.LIMITED, {}
        try:
            with dependency_health.timed(self.dependency):
                response = self._check(payload)
        except (httpx2.HTTPError, ValueError, KeyError, TypeError) as error:
            # do not log the text of the error, because it may contain the name and the number
            log.warning("the %s does not answer: %s", self.dependency, type(error).__name__)
            dependency_health.mark_down(self.dependency, type(error).__name__)
            return Outcome.UNAVAILABLE, {}
        dependency_health.mark_up(self.dependency)
        return response

    def validate(self, payload: dict[str, Any], body: dict[str, Any]) -> None:
        """Raise `ValueError`, `KeyError` or `TypeError` if a response is malformed."""
        if body["result"] not in (Outcome.MATCH, Outcome.NO_MATCH):
            raise ValueError("the answer is neither match nor no-match")

    def _check(self, payload: dict[str, Any]) -> tuple[Outcome, dict[str, Any]]:
        response = self._post(payload)
        if response.status_code == httpx2.codes.UNAUTHORIZED:
            # the register no longer accepts our token, although it has not expired. Get a new one and ask again
            self._token = ("", 0)
            response = self._post(payload)
        if response.status_code == httpx2.codes.TOO_MANY_REQUESTS:
            self._back_off(response.headers.get("retry-after", ""))
            return Outcome.LIMITED, {}
        if response.status_code in _UNSUPPORTED_STATUSES and "document" in payload:
            return Outcome.NOT_KEPT, {}
        response.raise_for_status()
        if len(response.content) > _MAX_RESPONSE_BYTES:
            raise ValueError("the answer is too long")
        body = response.json()
        self.validate(payload, body)
        return Outcome(body["result"]), body

    def _back_off(self, retry_after: str) -> None:
        seconds = int(retry_after) if retry_after.isascii() and retry_after.isdecimal() else 1
        self._paused_until = self._now() + min(max(seconds, 1), _MAX_BACKOFF_SECONDS)

    def _post(self, payload: dict[str, Any]) -> httpx2.Response:
        headers = {"Authorization": f"Bearer {self._access_token()}"}
        return self._http.post(f"/v1/{self.scope}", json=payload, headers=headers)

    def _access_token(self) -> str:
        known, until = self._token
        if self._now() < until:
            return known
        requested_at = self._now()
        form = {"grant_type": "client_credentials", "scope": self.scope}
        response = self._http.post("/oauth/token", auth=self._credentials, data=form).raise_for_status()
        token = read_token(response.content)
        self._token = (token.value, requested_at + token.seconds - _TOKEN_MARGIN_SECONDS)
        return token.value


def person_of(name: str, kind: str, number: str) -> dict[str, Any]:
    document: dict[str, Any] = {"id_number": number} if kind == ID_NUMBER else {"document": parts(kind, number)}
    # `typed.text` replaces characters that programs used before Unicode had their present code points. A name that was
    # saved long ago may still have them
    return {"name": typed.text(name)} | document


def open_registry(url: str, client_id: str, secret: str) -> Registry:
    return Registry(open_http(url), client_id, secret)


def open_http(url: str) -> httpx2.Client:
    verify = authorities_for(url)
    transport = Proxied(lambda proxy: httpx2.HTTPTransport(proxy=proxy, verify=verify))
    return httpx2.Client(base_url=url, timeout=_TIMEOUT_SECONDS, follow_redirects=False, transport=transport)
