"""Sends one HTTP request to an external URL: a POST, over TLS unless the host is this machine. The IP address is
checked first (SSRF protection).

The HTTP client is httpcore2, because its public API lets us plug in the SSRF guard, and it has no redirects, cookies or
proxies. With httpx2 we would have to replace a private attribute.
"""

from __future__ import annotations

import asyncio
import logging
import ssl
import time
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from email.utils import parsedate_to_datetime
from pathlib import Path
from typing import Protocol

import httpcore2
from httpcore2 import AnyIOBackend, AsyncConnectionPool, AsyncNetworkBackend, AsyncNetworkStream
from standardwebhooks import Webhook

from chassis.net.ca_bundle import load_authorities
from chassis.observability import tracing
from chassis.util import clock
from chassis.webhooks import ssrf_guard
from chassis.webhooks.retry_policy import RESOLVER_BUSY, Result
from chassis.webhooks.ssrf_guard import AddressRefused, Endpoint, HostNotFound, Networks, Resolve, ResolverBusy
from onehall.contracts.certificates import certificates_in
from onehall.contracts.envelope import CONTENT_TYPE, REPLAY_HEADER

log = logging.getLogger(__name__)

MAX_RESPONSE_BYTES = 16_384
"""How many bytes of a response are read at most. If that is the whole response, its connection can be used again.
Otherwise it is closed."""

MAX_CONNECTIONS = 256
_MAX_ADDRESSES = 4
_CONNECT_SECONDS = 3.0
"""How many seconds we try to connect to each IP address of a host. If one never responds, there must be time left for
the next one."""

# shorter than common servers wait (5 s), so that we do not use a connection that the server is just closing
_IDLE_SECONDS = 4.0
_USER_AGENT = "OneHall-Webhooks/1"


class Message(Protocol):
    """A message that `Sender` can send. `owner` is who owns the URL to which it goes. Each owner waits only for the
    look-ups of their own hosts."""

    @property
    def owner(self) -> str: ...

    @property
    def body(self) -> str | bytes: ...

    def endpoint(self) -> Endpoint:
        """Return the URL of the message, split into its parts. Raise `ssrf_guard.UrlRefused`."""

    def headers(self, at: datetime) -> list[tuple[str, str]]:
        """Return all headers of the request except `Host`."""


@dataclass(frozen=True, slots=True)
class Request:
    """A request that sends an event to a webhook. It is signed with each of the `secrets`: the newest one, and the
    previous one while it is still valid."""

    url: str
    secrets: tuple[bytes, ...]
    event_id: str
    replay: str
    body: str
    owner: str = ""

    @property
    def webhook_id(self) -> str:
        """The id by which the receiver recognises a repeated message. It is the same at each attempt. If the owner has
        asked to get the event again, the message has another id."""
        return f"{self.event_id}_{self.replay}" if self.replay else self.event_id

    def endpoint(self) -> Endpoint:
        # only a local run lets anybody subscribe with such a URL, and in production no request may go there
        return ssrf_guard.parse(self.url, plain_at_loopback=True)

    def headers(self, at: datetime) -> list[tuple[str, str]]:
        """Return the headers of the request, as Standard Webhooks defines them, with its signatures."""
        signed = [Webhook(secret).sign(self.webhook_id, at, self.body) for secret in self.secrets]
        headers = [
            ("content-type", CONTENT_TYPE),
            ("user-agent", _USER_AGENT),
            ("webhook-id", self.webhook_id),
            ("webhook-timestamp", str(int(at.timestamp()))),
            ("webhook-signature", " ".join(signed)),
        ]
        return [*headers, (REPLAY_HEADER, self.replay)] if self.replay else headers


class CheckedBackend(AsyncNetworkBackend):
    """Opens the network connections for requests to external URLs. It looks up the host, checks the IP address, and
    connects to exactly this address. So a later DNS response cannot change it. TLS still verifies the certificate for
    the host of the URL."""

    def __init__(self, resolve: Resolve, networks: Networks) -> None:
        self._resolve = resolve
        self._networks = networks
        self._network = AnyIOBackend()

    async def connect_tcp(
        self,
        host: str,
        port: int,
        timeout: float | None = None,
        local_address: str | None = None,
        socket_options: Iterable[httpcore2.SOCKET_OPTION] | None = None,
    ) -> AsyncNetworkStream:
        found = await ssrf_guard.resolve_allowed(host, port, self._resolve, self._networks)
        failure: Exception = HostNotFound(host)
        for ip in found[:_MAX_ADDRESSES]:
            try:
                return await self._network.connect_tcp(ip, port, _CONNECT_SECONDS, local_address, socket_options)
            except (httpcore2.ConnectError, httpcore2.ConnectTimeout) as error:
                failure = error
        raise failure


class Sender:
    """Sends messages to external URLs, such as webhooks. It follows no redirects, uses no proxy, keeps no cookies, and
    keeps only the status of a response."""

    def __init__(self, resolve: Resolve, networks: Networks, ca_file: Path | None, seconds: float) -> None:
        self._seconds = seconds
        self._pool = AsyncConnectionPool(
            ssl_context=_tls(ca_file),
            max_connections=MAX_CONNECTIONS,
            keepalive_expiry=_IDLE_SECONDS,
            network_backend=CheckedBackend(resolve, networks),
        )

    async def send(self, message: Message) -> Result:
        """Make one attempt to send a message, and return its result. Never raise an error because of what the receiver
        does."""
        ssrf_guard.lookup_owner.set(message.owner)
        at, started = clock.now(), time.perf_counter()
        status_code, error, retry_after = None, None, None
        try:
            async with asyncio.timeout(self._seconds):
                status_code, retry_after = await self._post(message, at)
        except Exception as failure:
            error = _error_code(failure)
            if error == UNEXPECTED:
                log.exception("a request could not be sent, because this program has an error")
        milliseconds = round((time.perf_counter() - started) * 1000)
        return Result(at, milliseconds, status_code, error, retry_after)

    async def close(self) -> None:
        await self._pool.aclose()

    async def _post(self, message: Message, at: datetime) -> tuple[int, float | None]:
        endpoint = message.endpoint()
        # made from the parts that we have checked, because two parsers may find different hosts in one URL
        url = httpcore2.URL(
            scheme=endpoint.scheme.encode(),
            host=endpoint.host.encode(),
            port=endpoint.port,
            target=endpoint.target.encode(),
        )
        body = message.body if isinstance(message.body, bytes) else message.body.encode()
        headers = [("host", endpoint.authority), *message.headers(at)]
        async with self._pool.stream("POST", url, headers=headers, content=body) as response:
            received = 0
            async for chunk in response.aiter_stream():
                received += len(chunk)
                if received > MAX_RESPONSE_BYTES:
                    break
            return response.status, _retry_after(response.headers, at)


def record_result(span: tracing.Span, result: Result) -> None:
    """Add the result of a request to its span. The URL is left out, because it may contain a secret."""
    span.set_attributes({"http.response.status_code": result.status_code})
    if not result.is_success:
        span.fail(result.error or str(result.status_code))


def _retry_after(headers: Sequence[tuple[bytes, bytes]], now: datetime) -> float | None:
    """Return for how many seconds the receiver wants no request (RFC 9110, section 10.2.3). It may give a number or a
    date. Return None for anything else."""
    value = next((value for name, value in headers if name.lower() == b"retry-after"), b"").decode("latin-1").strip()
    if value.isascii() and value.isdigit():
        return float(value[:9])
    try:
        date = parsedate_to_datetime(value).astimezone(UTC)
    except ValueError, OverflowError:
        return None
    return max(0.0, (date - now).total_seconds())


def _tls(ca_file: Path | None) -> ssl.SSLContext:
    context = load_authorities()
    if ca_file is not None:
        context.load_verify_locations(cadata=certificates_in(ca_file))
    return context


UNEXPECTED = "unexpected"
UNREADABLE_SECRET = "unreadable-secret"  # noqa: S105 a word for an error

_ERROR_CODES: tuple[tuple[type[Exception], str], ...] = (
    (ssrf_guard.UrlRefused, "url-refused"),
    (AddressRefused, "address-refused"),
    (HostNotFound, "host-not-found"),
    (ResolverBusy, RESOLVER_BUSY),
    (ssl.SSLCertVerificationError, "certificate"),
    (ssl.SSLError, "tls"),
    (TimeoutError, "timeout"),
    (httpcore2.TimeoutException, "timeout"),
    (httpcore2.ConnectError, "connection-refused"),
    (httpcore2.ProtocolError, "protocol"),
    (httpcore2.NetworkError, "connection-lost"),
    (OSError, "connection-lost"),
)

ERRORS = (*dict.fromkeys(code for _, code in _ERROR_CODES), UNREADABLE_SECRET, UNEXPECTED)
"""All error codes that a request without a response can have."""


def _error_code(failure: Exception) -> str:
    # the library wraps the error of TLS in an error of its own
    wrapped = next((each for each in failure.args if isinstance(each, ssl.SSLError)), failure)
    return next((code for kind, code in _ERROR_CODES if isinstance(wrapped, kind)), UNEXPECTED)
