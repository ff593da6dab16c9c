"""The HTTP client for the platform's API, with retries and pagination. It sends an access token, and renews it before
it expires.

This module needs only the standard library. httpx2, which the platform uses, would bring seven packages into the
environment of a department's system, which may need other versions of them. httpx2 reuses its connections, but that
would save little, because such a system makes only a few requests for an event.
"""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import closing, suppress
from http.client import HTTPException, HTTPResponse
from ssl import SSLEOFError
from typing import Any, Final
from urllib.parse import urlencode, urlsplit
from uuid import uuid4

from onehall.departments.credentials import AccessToken, ClientCredentials, KeptToken, PersonToken
from onehall.departments.errors import PROBLEMS, ApiUnreachable, NotFound, Problem, ProviderUnreachable
from onehall.departments.servers import Server

PREFIX: Final = "/api/v1"

_CONNECT_SECONDS: Final = 5.0
_RESPONSE_SECONDS: Final = 30.0
_BACKOFF_SECONDS: Final = (0.5, 1.0, 2.0, 5.0)

_UNAUTHORIZED: Final = 401
_TOO_MANY_REQUESTS: Final = 429
_RETRY_STATUSES: Final = frozenset({_TOO_MANY_REQUESTS, 502, 503, 504})
"""The HTTP status codes after which a request is retried. A proxy in front of the platform responds with 502 and 504
while the platform is restarted."""

# how browsers write these characters when they send a file's name in a form (HTML, "multipart form data")
_FILENAME_ESCAPES: Final = str.maketrans({'"': "%22", "\r": "%0D", "\n": "%0A"})


class Caller:
    """Sends requests to the platform's API. It is thread-safe, because each request has a connection of its own.

    If the API does not respond, or asks to try again later, a request is retried with backoff for `patience` seconds.
    Without an `Idempotency-Key`, some requests are not retried if the first attempt may already have taken effect: a
    `POST`, and every request with `If-Match`.

    Each request raises `Problem` if the API refused it, `ApiUnreachable` if there was no response, and `AccessRefused`
    if this client gets no token.
    """

    def __init__(self, credentials: ClientCredentials | PersonToken, *, patience: float = 20) -> None:
        self._issuer = credentials.issuer
        self._server = Server(self._issuer)
        self._token = KeptToken(credentials.fetch_api_token)
        self._patience = patience

    def request(
        self,
        method: str,
        path: str,
        body: Any = None,
        *,
        query: Mapping[str, Any] | None = None,
        headers: Mapping[str, str | None] | None = None,
    ) -> Any:
        """Call any operation of the API, also one for which this library has no method. `path` is the part of the URL
        after `/api/v1`.

        Returns the JSON of the response, or `None` if the response has no body. Entries of `query` and `headers` whose
        value is `None` are not sent.
        """
        # in English, because the texts of problems appear in the log beside the messages of this library
        all_headers = {"accept-language": "en", **_lowered(headers)}
        if body is not None and not isinstance(body, bytes):
            body = json.dumps(body).encode()
            all_headers["content-type"] = "application/json"
        return self._call(method, self._target(path, query), body, all_headers, _Response.json)

    def download(
        self, path: str, *, query: Mapping[str, Any] | None = None, headers: Mapping[str, str | None] | None = None
    ) -> bytes:
        """Download a file and return its content. `path` is the part of the URL after `/api/v1`."""
        # do not ask for English here, because some files are written in the language that the request asks for
        content: bytes = self._call("GET", self._target(path, query), None, _lowered(headers), _Response.file)
        return content

    def pages(self, path: str, *, query: Mapping[str, Any] | None = None) -> Iterator[Any]:
        """Yield the entries of a paginated list, following its cursor. Each page is requested only when its entries are
        needed."""
        params = dict(query or {})
        while True:
            page = self.request("GET", path, query=params)
            yield from page["items"]
            if page["next"] is None:
                return
            params["cursor"] = page["next"]

    def upload(
        self,
        path: str,
        name: str,
        content: bytes,
        *,
        query: Mapping[str, Any] | None = None,
        headers: Mapping[str, str | None] | None = None,
        fields: Mapping[str, str | None] | None = None,
    ) -> Any:
        """Upload a file, in the format in which browsers send a form (`multipart/form-data`, RFC 7578). `fields` are
        the other fields of the form."""
        boundary = uuid4().hex
        parts = [(f'name="{field}"', text.encode()) for field, text in (fields or {}).items() if text is not None]
        parts.append((f'name="file"; filename="{name.translate(_FILENAME_ESCAPES)}"', content))
        body = b"".join(
            f"--{boundary}\r\nContent-Disposition: form-data; {disposition}\r\n\r\n".encode() + value + b"\r\n"
            for disposition, value in parts
        )
        all_headers = {**(headers or {}), "Content-Type": f"multipart/form-data; boundary={boundary}"}
        return self.request("POST", path, body + f"--{boundary}--\r\n".encode(), query=query, headers=all_headers)

    def _target(self, path: str, query: Mapping[str, Any] | None) -> str:
        target = urlsplit(self._issuer).path.rstrip("/") + PREFIX + path
        query_string = urlencode(
            {name: _written(each) for name, each in (query or {}).items() if each is not None}, True
        )
        return f"{target}?{query_string}" if query_string else target

    def _call(
        self, method: str, target: str, body: bytes | None, headers: dict[str, str], read: Callable[[_Response], Any]
    ) -> Any:
        # the platform recognises a request by its idempotency key before it checks the version. Without a key, a
        # successful request with `If-Match` changes the version, so the same request would be refused the second time
        may_retry = "idempotency-key" in headers or (method != "POST" and "if-match" not in headers)
        may_be_done = False
        ends_at = time.monotonic() + self._patience
        pauses = iter(_BACKOFF_SECONDS)
        while True:
            try:
                return read(self._send(method, target, body, headers))
            except Problem as error:
                if isinstance(error, NotFound) and method == "DELETE" and may_be_done:
                    return None
                error.add_note(f"The call was {method} {urlsplit(target).path.partition(PREFIX)[2]}")
                raise
            except ApiUnreachable as error:
                may_be_done |= error.may_be_done
                pause = max(error.retry_after, next(pauses, _BACKOFF_SECONDS[-1]))
                if (error.may_be_done and not may_retry) or time.monotonic() + pause > ends_at:
                    raise
            time.sleep(pause)

    def _send(self, method: str, target: str, body: bytes | None, headers: dict[str, str]) -> _Response:
        try:
            token = self._token.get()
            response = self._send_with(method, target, body, headers, token)
            if response.status == _UNAUTHORIZED and (newer := self._token.get(refused=token)).value != token.value:
                # the API may refuse a token before it expires, because the platform can revoke tokens
                response = self._send_with(method, target, body, headers, newer)
        except ProviderUnreachable as error:
            raise ApiUnreachable(str(error), may_be_done=False) from error
        return response

    def _send_with(
        self, method: str, target: str, body: bytes | None, headers: dict[str, str], token: AccessToken
    ) -> _Response:
        all_headers = {"authorization": f"Bearer {token.value}", **headers}
        may_be_done = False
        try:
            with closing(self._server.connect(_CONNECT_SECONDS)) as connection:
                connection.sock.settimeout(_RESPONSE_SECONDS)
                may_be_done = True
                # a server that refuses a long body may respond and close the connection before all of it was sent
                with suppress(ConnectionError, SSLEOFError):
                    connection.request(method, target, body, all_headers)
                return _Response(connection.getresponse(), self._issuer)
        except (OSError, HTTPException) as error:
            why = f"the API at {self._issuer} does not answer ({type(error).__name__}): check the network"
            raise ApiUnreachable(why, may_be_done=may_be_done) from error


class _Response:
    """The API's response to one request. Its methods return the content, or raise `Problem` or `ApiUnreachable`."""

    def __init__(self, response: HTTPResponse, issuer: str) -> None:
        self.status = response.status
        self._issuer = issuer
        self._type = response.headers.get_content_type()
        self._retry_after = response.headers.get("Retry-After", "")
        self._body = response.read()

    def json(self) -> Any:
        self._require_success()
        if not self._body:
            return None
        if self._type == "application/json":
            with suppress(ValueError):
                return json.loads(self._body)
        raise self._foreign_response_error()

    def file(self) -> bytes:
        self._require_success()
        if self._type == "text/html":
            raise self._foreign_response_error()
        return self._body

    def _require_success(self) -> None:
        if self.status // 100 == 2:
            return
        if self.status // 100 == 3:
            raise self._foreign_response_error()
        problem = self._problem()
        if self.status not in _RETRY_STATUSES:
            raise problem
        raise ApiUnreachable(
            str(problem),
            may_be_done=self.status != _TOO_MANY_REQUESTS,
            retry_after=float(self._retry_after) if self._retry_after.isdecimal() else 0,
        ) from problem

    def _problem(self) -> Problem:
        payload = None
        if self._type == "application/problem+json":
            with suppress(ValueError):
                payload = json.loads(self._body)
        if not isinstance(payload, dict):
            # this response does not come from the platform, but from a proxy that cannot reach it. So a 404 does not
            # mean that there is no such case
            return Problem(self.status, {})
        return PROBLEMS.get(self.status, Problem)(self.status, payload)

    def _foreign_response_error(self) -> ApiUnreachable:
        """Return the error for a response that does not come from the platform, but from another server. For example, a
        proxy may show a page for maintenance or for signing in."""
        description = f"HTTP status {self.status}, {self._type}"
        return ApiUnreachable(f"at {self._issuer} another server answers for the API ({description}): check the proxy")


def _lowered(headers: Mapping[str, str | None] | None) -> dict[str, str]:
    return {name.lower(): each for name, each in (headers or {}).items() if each is not None}


def _written(value: Any) -> Any:
    return str(value).lower() if isinstance(value, bool) else value
