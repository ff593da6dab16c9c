"""SSRF protection: decides to which URLs and IP addresses a webhook may go. Somebody who names an endpoint must not be
able to reach our own network with it.

`ONEHALL_WEBHOOK_PRIVATE_ADDRESSES` is a list of networks and not a switch, so that allowing a government's network does
not allow the cloud's metadata service.
"""

from __future__ import annotations

import asyncio
import ipaddress
import re
import socket
from collections.abc import Awaitable, Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from contextvars import ContextVar
from dataclasses import dataclass
from urllib.parse import urlsplit
from weakref import WeakValueDictionary

from onehall.contracts.ip_addresses import parse_ip, parse_network

IPAddress = ipaddress.IPv4Address | ipaddress.IPv6Address
Network = ipaddress.IPv4Network | ipaddress.IPv6Network
Networks = tuple[Network, ...]
Resolve = Callable[[str, int], Awaitable[list[str]]]

lookup_owner: ContextVar[str] = ContextVar("asking_for", default="")
"""The owner of the webhook for which a host name is being looked up. This is a context variable, so each task has its
own."""

MAX_URL = 2_000
HTTPS_PORT, HTTP_PORT = 443, 80
_PORTS = {"https": HTTPS_PORT, "http": HTTP_PORT}
_LOWEST_OTHER_PORT = 1024
"""The lowest port, besides those for HTTP and HTTPS, that a webhook may have. Ports below it belong to other protocols,
and nobody should be able to make us speak to them."""

_LOCALHOST = "localhost"
_LOOPBACK = ("127.0.0.1", "::1")

_LOOKUP_SECONDS = 5.0
_MAX_LOOKUPS = 128
_MAX_LOOKUPS_PER_OWNER = 4

_PRINTABLE = re.compile("[!-~]+")
_HOST = re.compile(r"\[[0-9A-Fa-f:.]+\]|[A-Za-z0-9_]([A-Za-z0-9_.-]{0,251}[A-Za-z0-9_.])?")

_GLOBAL_IPV6 = ipaddress.ip_network("2000::/3")
"""The network of all IPv6 addresses that are assigned as global unicast (IANA). NAT64, site-local and similar addresses
are outside of it, so no webhook can have them."""

# `is_global` is true for these networks, at least in some versions of Python
_SPECIAL: Networks = tuple(
    ipaddress.ip_network(network)
    for network in (
        "168.63.129.16/32",  # Azure's platform services, at a public address
        "192.0.0.0/24",  # IETF protocol assignments (RFC 6890), and Oracle Cloud's metadata
        "192.88.99.0/24",  # 6to4 relays (RFC 7526)
        "2002::/16",  # 6to4 (RFC 3056): any IPv4 address in another notation
        "3fff::/20",  # documentation (RFC 9637)
    )
)


class UrlRefused(ValueError):
    """Raised when a webhook cannot have a certain URL. The argument is the rule that the URL breaks: length,
    characters, https, loopback, userinfo, fragment, host, port."""


class HostNotFound(Exception):
    """Raised when the host of a webhook has no IP address. The argument is the host."""


class ResolverBusy(Exception):
    """Raised when a host was not looked up, because too many other look-ups are running. The argument is the host."""


class AddressRefused(Exception):
    """Raised when a host has an IP address to which webhooks may not go. The argument is the host."""


@dataclass(frozen=True, slots=True)
class Endpoint:
    """The URL of a webhook, split into its parts. `target` is the path with the query."""

    host: str
    port: int
    target: str
    scheme: str = "https"

    @property
    def authority(self) -> str:
        """The host with its port, as the header `Host` needs it (RFC 9110, section 7.2)."""
        host = f"[{self.host}]" if ":" in self.host else self.host
        return host if self.port == _PORTS[self.scheme] else f"{host}:{self.port}"


def parse(url: str, *, plain_at_loopback: bool = False) -> Endpoint:
    """Check the URL of a webhook and split it into its parts. Raise `UrlRefused`. This does not look up the host, so it
    does not show yet whether webhooks may go to its IP addresses.

    `plain_at_loopback` allows `http` if the host is `localhost` or a numeric loopback address. Another name may belong
    to this machine now and to another one later, and then everybody on the way could read the events.
    """
    if len(url) > MAX_URL:
        raise UrlRefused("length")
    if not _PRINTABLE.fullmatch(url) or "\\" in url:
        raise UrlRefused("characters")
    try:
        parts = urlsplit(url)
        port = _PORTS.get(parts.scheme, HTTPS_PORT) if parts.port is None else parts.port
    except ValueError as error:
        raise UrlRefused("host") from error
    is_plain = plain_at_loopback and parts.scheme == "http"
    checks = {
        "https": parts.scheme == "https" or is_plain,
        "loopback": not is_plain or _is_loopback(parts.hostname),
        "userinfo": "@" not in parts.netloc,
        "fragment": "#" not in url,
        "host": _HOST.fullmatch(parts.netloc.removesuffix(f":{parts.port}")) is not None,
        "port": port == HTTPS_PORT or port >= _LOWEST_OTHER_PORT,
    }
    for rule, passes in checks.items():
        if not passes:
            raise UrlRefused(rule)
    target = (parts.path or "/") + (f"?{parts.query}" if parts.query else "")
    return Endpoint(parts.hostname or "", port, target, parts.scheme)


def _is_loopback(host: str | None) -> bool:
    try:
        return host == _LOCALHOST or parse_ip(host or "").is_loopback
    except ValueError:
        return False


def parse_networks(text: str) -> Networks:
    """Read a setting that lists networks: `10.20.0.0/16,fd00::/8`, or an empty text for none. Raise `ValueError` if it
    is malformed."""
    return tuple(parse_network(part.strip()) for part in text.split(",") if part.strip())


def is_allowed(ip: str, networks: Iterable[Network] = ()) -> bool:
    """Whether a webhook may go to this IP address. It must be public, or in one of `networks`."""
    parsed = parse_ip(ip)
    return _is_public(parsed) or any(parsed in network for network in networks)


def _is_public(ip: IPAddress) -> bool:
    if ip.version == 6 and ip not in _GLOBAL_IPV6:
        return False
    is_special = ip.is_multicast or ip.is_reserved or any(ip in network for network in _SPECIAL)
    return ip.is_global and not is_special


async def resolve_allowed(host: str, port: int, resolve: Resolve, networks: Iterable[Network]) -> list[str]:
    """Return the IP addresses of a webhook's host. Raise `HostNotFound`, or `AddressRefused` if webhooks may not go to
    one of them.

    One forbidden IP address among allowed ones is enough to refuse the host, because no honest owner has both.
    """
    ips = await resolve(host, port)
    if not all(is_allowed(ip, networks) for ip in ips):
        raise AddressRefused(host)
    return ips


class Resolver:
    """Resolves host names with the system's resolver, in threads of its own. A look-up cannot be interrupted, and a
    slow one must not delay others.

    So each owner of webhooks (`asking_for`) may have a few look-ups at a time, and waits only for their own. A look-up
    counts until its thread ends. Raise `HostNotFound`, or `ResolverBusy` if all threads are in use.
    """

    def __init__(self) -> None:
        self._threads = ThreadPoolExecutor(_MAX_LOOKUPS, thread_name_prefix="resolver")
        self._in_flight = 0
        self._semaphores: WeakValueDictionary[str, asyncio.Semaphore] = WeakValueDictionary()

    async def __call__(self, host: str, port: int) -> list[str]:
        semaphore = self._semaphores.setdefault(lookup_owner.get(), asyncio.Semaphore(_MAX_LOOKUPS_PER_OWNER))
        await semaphore.acquire()
        if self._in_flight >= _MAX_LOOKUPS:
            semaphore.release()
            raise ResolverBusy(host)
        lookup = self._start(host, port, semaphore)
        try:
            async with asyncio.timeout(_LOOKUP_SECONDS):
                # the look-up goes on in its thread, and keeps its slot until it ends
                return await asyncio.shield(lookup)
        except (OSError, UnicodeError) as error:
            raise HostNotFound(host) from error

    def close(self) -> None:
        self._threads.shutdown(wait=False, cancel_futures=True)

    def _start(self, host: str, port: int, semaphore: asyncio.Semaphore) -> asyncio.Future[list[str]]:
        def end(lookup: asyncio.Future[list[str]]) -> None:
            self._in_flight -= 1
            semaphore.release()
            if not lookup.cancelled():
                # read the error, because nobody may be waiting for the result any more
                lookup.exception()

        lookup = asyncio.get_running_loop().run_in_executor(self._threads, _resolve_host, host, port)
        self._in_flight += 1
        lookup.add_done_callback(end)
        return lookup


def _resolve_host(host: str, port: int) -> list[str]:
    if host == _LOCALHOST:
        # RFC 6761, section 6.3: it is always this machine, whatever a name server says
        return list(_LOOPBACK)
    found = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)
    return list(dict.fromkeys(str(ip[0]) for *_, ip in found))
