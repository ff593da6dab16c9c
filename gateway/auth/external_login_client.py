"""RPC client for the process `logout-identity`, which talks to the external logins (upstreams): the identity providers
with which people sign in here.

The process is called over HTTP, as services are while the broker is down. The secret for these RPCs is derived from a
key that both processes have. If no upstream is set up, no RPC is made and no connection is opened.
"""

from __future__ import annotations

import logging
from collections.abc import Awaitable, Callable
from functools import cached_property
from typing import Any

from chassis.runtime.rpc_over_http import secret_of
from chassis.runtime.rpc_spans import start_client_span
from gateway.rpc.calls import Call, InternalError, result_of
from gateway.rpc.http_fallback import HttpTransport
from gateway.settings import GatewaySettings
from onehall.contracts.errors import NotFound, ServiceUnavailable

log = logging.getLogger(__name__)

PROCESS = "logout-identity"
TIMEOUT_SECONDS = 7.5
"""How long we wait. The process times out each request after seven seconds."""

MAX_PENDING = 1_000
"""How many requests may be pending at the same time. Requests for an upstream that hangs must not hold up others."""

UNAVAILABLE = "away"


class ExternalLoginClient:
    def __init__(self, settings: GatewaySettings) -> None:
        self._settings = settings

    @cached_property
    def _direct(self) -> HttpTransport:
        secret = secret_of(self._settings.cookie_key.get_secret_value())
        return HttpTransport({PROCESS: self._settings.upstreams_url.rstrip("/")}, secret, TIMEOUT_SECONDS, MAX_PENDING)

    async def ask(self, method: str, *args: Any, **kwargs: Any) -> dict[str, Any]:
        """Call a method of `logout-identity`, and return its response. If there is none, return an `outcome` that says
        why."""
        try:
            with start_client_span(PROCESS, method, "http"):
                response: dict[str, Any] = result_of(await self._direct.call(Call(PROCESS, method, args, kwargs)))
        except NotFound:
            return {"outcome": "closed"}
        except (ServiceUnavailable, InternalError) as error:
            log.error("the question %s about an upstream has no answer: %s", method, type(error).__name__)  # noqa: TRY400
            return {"outcome": UNAVAILABLE}
        return response

    async def with_register(self, ask: Callable[[dict[str, Any]], Awaitable[dict[str, Any]]]) -> dict[str, Any]:
        """Make an RPC to `identity` that may need the population register.

        `ask` makes the RPC. If `identity` returns a question for the register, `logout-identity` gets the answer. Then
        `ask` is called again with the question and the answer, and returns the result.
        """
        first = await ask({})
        if "question" not in first:
            return first
        response = await self.ask("check_person", first["question"])
        return await ask({"question": first["question"], "answer": response.get("answer")})

    async def close(self) -> None:
        if "_direct" in self.__dict__:
            await self._direct.close()
