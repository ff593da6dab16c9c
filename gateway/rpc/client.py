"""The RPC client, by which the rest of the gateway calls services."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Awaitable, Callable, Sequence
from typing import Any, Protocol

from chassis.runtime.rpc_spans import start_client_span
from gateway import metrics
from gateway.http.head_requests import require_read_only
from gateway.rpc.amqp import Channel
from gateway.rpc.batching import RpcBatcher
from gateway.rpc.broker import Broker
from gateway.rpc.calls import Call, Calls, ConnectionLost, fields_of, result_of
from gateway.rpc.http_fallback import HttpTransport
from gateway.rpc.methods import identity
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ServiceError, ServiceUnavailable


class Transport(Protocol):
    """Something that can send a call to a service and return its reply. `gateway.rpc.broker` and
    `gateway.rpc.http_fallback` have one each."""

    async def call(self, call: Call) -> dict[str, Any]: ...


class Rpc(Calls):
    """Calls services over the broker. It uses HTTP if there is no connection to the broker, or if the connection was
    lost during an idempotent call."""

    def __init__(self, broker: Broker, direct: HttpTransport) -> None:
        super().__init__(self.send)
        self._broker = broker
        self._direct = direct
        self.on_access_changed: Callable[[], Awaitable[object]] | None = None
        """Awaited before a call returns that has ended somebody's access (`gateway.auth.access_changes`)."""
        self._connecting: asyncio.Task[None] | None = None
        # a busy gateway asks for many people at once, because each filing needs this
        self._known_facts = RpcBatcher(self._list_known_facts)

    def start(self) -> None:
        self._connecting = asyncio.create_task(self._broker.keep_connected())

    async def stop(self) -> None:
        if self._connecting is not None:
            self._connecting.cancel()
            await asyncio.gather(self._connecting, return_exceptions=True)
        await self._broker.close()
        await self._direct.close()

    async def send(self, call: Call) -> Any:
        """Send a call to its service, and return its result. If the current request is a HEAD and the call would do
        more than read, raise `WouldChange`."""
        require_read_only(call.method, call.args)
        if call.actor is not None and call.name == str(identity.get_known_facts):
            return await self._known_facts.result_for(call.actor)
        return await self._deliver(call)

    async def _list_known_facts(self, actors: Sequence[Actor]) -> Sequence[Any]:
        return await Calls(self._deliver).call(identity.list_known_facts, [fields_of(actor) for actor in actors])

    async def _deliver(self, call: Call) -> Any:
        if await self._can_go_over_broker(call):
            try:
                return await self._timed("broker", self._broker, call)
            except ConnectionLost as error:
                if not call.is_repeatable:
                    raise ServiceUnavailable(call.service) from error
        return await self._timed("http", self._direct, call)

    async def _can_go_over_broker(self, call: Call) -> bool:
        return self._broker.is_connected if call.is_repeatable else await self._broker.accepts_messages()

    async def open_channel(self) -> Channel:
        """Open a channel at the broker for something other than calls. Raise `ConnectionLost` while the broker is
        down."""
        return await self._broker.open_channel()

    async def can_reach_services(self) -> bool:
        if self._broker.is_connected:
            return True
        alive = await asyncio.gather(self._direct.is_alive("identity"), self._direct.is_alive("cases"))
        return all(alive)

    async def _timed(self, name: str, transport: Transport, call: Call) -> Any:
        began = time.perf_counter()
        outcome = "internal_error"
        try:
            with start_client_span(call.service, call.method, name):
                reply = await transport.call(call)
                if reply.get("access_changed") and self.on_access_changed is not None:
                    await self.on_access_changed()
                result = result_of(reply)
            outcome = "ok"
        except ConnectionLost:
            outcome = "connection_lost"
            raise
        except ServiceError as error:
            outcome = type(error).__name__
            raise
        finally:
            metrics.rpc_calls.labels(call.service, call.method, name, outcome).inc()
            metrics.rpc_seconds.labels(call.service, call.method, name).observe(time.perf_counter() - began)
        return result
