"""Transports that let HTTP clients use the outbound proxy that the environment names, if there is one. This is for
clients that talk to third parties: providers, registers, stores.

The platform's own processes are in one network. Clients that talk only to them have `trust_env=False` instead.
"""

from __future__ import annotations

import logging
from collections.abc import Callable

import httpx2

from chassis.net.ca_bundle import authorities
from onehall.contracts.proxies import proxy_for

log = logging.getLogger(__name__)

_UNSUPPORTED_PROXY = (
    "the proxy of the environment must begin with http://, https:// or socks5://: correct it, or "
    "add the host to NO_PROXY"
)


class _Transports[TransportT]:
    """Keeps one HTTP transport for each proxy. A transport is made when it is first needed, so an unusable proxy does
    no harm until then."""

    def __init__(self, make: Callable[[httpx2.Proxy | None], TransportT]) -> None:
        self._make = make
        self.by_proxy: dict[str | None, TransportT] = {}

    def find(self, request: httpx2.Request) -> TransportT:
        proxy = proxy_for(str(request.url))
        if proxy not in self.by_proxy:
            try:
                self.by_proxy[proxy] = self._make(_parse_proxy(proxy) if proxy else None)
            except ValueError as error:
                # without the proxy's URL, which may contain a password
                log.warning("%s cannot be reached: %s", request.url.host, _UNSUPPORTED_PROXY)
                raise httpx2.ProxyError(_UNSUPPORTED_PROXY) from error
        return self.by_proxy[proxy]


def _parse_proxy(url: str) -> httpx2.Proxy:
    return httpx2.Proxy(url, ssl_context=authorities() if url.startswith("https:") else None)


class Proxied(httpx2.BaseTransport):
    """An HTTP transport that uses a proxy if the environment names one for the URL. `make` returns the transport for a
    proxy, or for None if no proxy is used."""

    def __init__(self, make: Callable[[httpx2.Proxy | None], httpx2.BaseTransport]) -> None:
        self._transports = _Transports(make)

    def handle_request(self, request: httpx2.Request) -> httpx2.Response:
        return self._transports.find(request).handle_request(request)

    def close(self) -> None:
        for transport in self._transports.by_proxy.values():
            transport.close()


class AsyncProxied(httpx2.AsyncBaseTransport):
    """An HTTP transport for asyncio that uses a proxy if the environment names one for the URL. `Proxied` is the same
    without asyncio."""

    def __init__(self, make: Callable[[httpx2.Proxy | None], httpx2.AsyncBaseTransport]) -> None:
        self._transports = _Transports(make)

    async def handle_async_request(self, request: httpx2.Request) -> httpx2.Response:
        return await self._transports.find(request).handle_async_request(request)

    async def aclose(self) -> None:
        for transport in self._transports.by_proxy.values():
            await transport.aclose()
