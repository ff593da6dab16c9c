"""Finds the client's IP address, also behind trusted proxies (`X-Forwarded-For`). The rate limits against guessing
secrets count by this IP address."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from datetime import datetime
from functools import lru_cache
from ipaddress import IPv4Address, IPv4Network, IPv6Address, IPv6Network

from starlette.datastructures import Headers
from starlette.types import ASGIApp, Receive, Scope, Send

from chassis.observability import statusz
from chassis.util import clock, request_context
from onehall.contracts.ip_addresses import parse_ip

Network = IPv4Network | IPv6Network

_MAX_HOPS = 20

REQUESTS_COUNTED = 1_000
"""The size of the window, in requests, in which an untrusted proxy is detected."""

MIN_REQUESTS = 100
"""After how many requests a proxy is reported. Anybody can send a few with a forged header."""

_PROBES = ("/healthz", "/readyz", "/metrics", "/statusz")


class ClientIpMiddleware:
    """Middleware that puts the client's IP address into the context of the request. Every RPC sends it along."""

    def __init__(self, app: ASGIApp, proxies: Sequence[Network]) -> None:
        self._app = app
        self._proxies = proxies
        self._unknown = UnknownProxyDetector()
        statusz.add_entry("unknown_proxy", self._unknown.report)

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "http":
            peer = scope["client"][0] if scope.get("client") else None
            forwarded = ",".join(Headers(scope=scope).getlist("x-forwarded-for"))
            ip, is_forwarded = _follow(peer, forwarded, self._proxies)
            request_context.client_ip.set(ip)
            if scope["path"] not in _PROBES:
                self._unknown.note(ip if is_forwarded else None)
        await self._app(scope, receive, send)


def client_ip(peer: str | None, forwarded: str, proxies: Sequence[Network]) -> str | None:
    """Return the IP address of the client. If the request came through our own proxies, this is the last IP address in
    `X-Forwarded-For` that is not one of them.

    The header is read from its end, as far as a trusted proxy wrote it. Earlier entries may be forged.
    """
    return _follow(peer, forwarded, proxies)[0]


def _follow(peer: str | None, forwarded: str, proxies: Sequence[Network]) -> tuple[str | None, bool]:
    """Return the same IP address as `client_ip`, and whether this host claims to have forwarded the request for another
    one. Such a claim is not trusted."""
    hops = [part.strip() for part in forwarded.split(",")[-_MAX_HOPS:] if part.strip()]
    ip = peer and _normalise(peer)
    while ip is not None and hops and _is_trusted(ip, proxies):
        before = _parsed(hops.pop())
        if before is None:
            # the proxy wrote no valid IP address, so the proxy's own is the last known one
            return ip, False
        ip = str(before)
    return ip, bool(hops)


@lru_cache(maxsize=256)
def _normalise(peer: str) -> str:
    """It is cached, because a few proxies send all requests."""
    return str(_parsed(peer) or peer)


class UnknownProxyDetector:
    """Detects whether most requests come through a proxy that is missing in `ONEHALL_TRUSTED_PROXIES`. All visitors
    then have the proxy's IP address, so one who guesses passwords locks out everybody."""

    def __init__(self) -> None:
        self._requests = 0
        self._forwarded: Counter[str] = Counter()
        self._found: str | None = None
        self._since: datetime | None = None

    def note(self, forwarded_by: str | None) -> None:
        """Count a request. If an untrusted host claims to have forwarded it, `forwarded_by` is its IP address."""
        self._requests += 1
        if forwarded_by is not None:
            self._forwarded[forwarded_by] += 1
        if self._requests in (MIN_REQUESTS, REQUESTS_COUNTED):
            self._evaluate()
        if self._requests == REQUESTS_COUNTED:
            self._requests = 0
            self._forwarded.clear()

    def report(self) -> dict[str, str] | None:
        if self._found is None or self._since is None:
            return None
        return {"address": self._found, "since": self._since.isoformat(timespec="seconds")}

    def _evaluate(self) -> None:
        ip, count = next(iter(self._forwarded.most_common(1)), (None, 0))
        found = ip if count > self._requests / 2 else None
        if found != self._found:
            self._found, self._since = found, clock.now()


def _is_trusted(ip: str, proxies: Sequence[Network]) -> bool:
    parsed = _parsed(ip)
    return parsed is not None and any(parsed in network for network in proxies)


def _parsed(text: str) -> IPv4Address | IPv6Address | None:
    # some proxies write `[2001:db8::1]:443`, `192.0.2.1:443` or `::ffff:192.0.2.1:443`, or quote as in RFC 7239
    host = text.strip('"')
    before_last_colon = host.rpartition(":")[0]
    if host.startswith("["):
        host = host[1:].partition("]")[0]
    elif "." in before_last_colon:
        # dotted digits end an address, so what follows them is a port
        host = before_last_colon
    try:
        return parse_ip(host)
    except ValueError:
        return None
