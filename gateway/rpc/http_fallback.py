"""The fallback for RPCs: HTTP requests that go directly to the services. The gateway uses it while the broker is
down."""

from __future__ import annotations

import logging
from typing import Any

import httpx2

from chassis.net.ca_bundle import internal_authorities_for
from gateway.rpc.calls import Call
from onehall.contracts.errors import ServiceUnavailable

log = logging.getLogger(__name__)


class HttpTransport:
    def __init__(self, urls: dict[str, str], secret: str, seconds: float = 10.0, max_connections: int = 100) -> None:
        self._urls = urls
        # trust_env=False: these calls must not go through a proxy for the internet
        self._client = httpx2.AsyncClient(
            headers={"Authorization": f"Bearer {secret}", "Content-Type": "application/json"},
            timeout=httpx2.Timeout(seconds, connect=2),
            limits=httpx2.Limits(max_connections=max_connections, max_keepalive_connections=50),
            trust_env=False,
            verify=internal_authorities_for(*urls.values()),
        )

    async def call(self, call: Call) -> dict[str, Any]:
        """Send a call to a service, and return the body of its reply: `{"result": ..., "error": ...}`. Raise
        `ServiceUnavailable` if there is no reply."""
        try:
            response = await self._client.post(f"{self._urls[call.service]}/rpc/{call.method}", content=call.to_json())
        except httpx2.HTTPError as error:
            raise ServiceUnavailable(call.service) from error
        if response.status_code != httpx2.codes.OK:
            log.error("the call %s over HTTP failed with status %s", call.name, response.status_code)
            raise ServiceUnavailable(call.service)
        reply: dict[str, Any] = response.json()
        return reply

    async def is_alive(self, service: str) -> bool:
        try:
            response = await self._client.get(f"{self._urls[service]}/healthz", timeout=2)
        except httpx2.HTTPError:
            return False
        return response.status_code == httpx2.codes.OK

    async def close(self) -> None:
        await self._client.aclose()
