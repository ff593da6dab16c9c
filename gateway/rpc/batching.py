"""Request batching: makes one RPC for many callers.

While a call is in flight, new callers wait for the next one, which then serves all of them. So an idle gateway never
waits, and a busy one makes fewer calls.
"""

from __future__ import annotations

import asyncio
import contextvars
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from typing import Any

from onehall.contracts.actors import Actor
from onehall.contracts.errors import ServiceUnavailable

MAX_BATCH_SIZE = 100
MAX_WAIT_SECONDS = 0.1
"""How many seconds new callers wait for the reply to the current call. After that, the next call begins even if the
current one has no reply yet."""


@dataclass(frozen=True, slots=True)
class _Request:
    actor: Actor
    result: asyncio.Future[Any]
    context: contextvars.Context


class RpcBatcher:
    """Combines the calls of many callers into one. `fetch` is the function that makes the call: it takes a list of
    callers, and returns a result for each."""

    def __init__(self, fetch: Callable[[Sequence[Actor]], Awaitable[Sequence[Any]]]) -> None:
        self._fetch = fetch
        self._waiting: list[_Request] = []
        self._runner: asyncio.Task[None] | None = None
        self._in_flight: set[asyncio.Task[None]] = set()

    async def result_for(self, actor: Actor) -> Any:
        result = asyncio.get_running_loop().create_future()
        self._waiting.append(_Request(actor, result, contextvars.copy_context()))
        if self._runner is None or self._runner.done():
            self._runner = asyncio.create_task(self._run_batches())
        return await result

    async def _run_batches(self) -> None:
        while self._waiting:
            batch, self._waiting = self._waiting[:MAX_BATCH_SIZE], self._waiting[MAX_BATCH_SIZE:]
            # the service logs the call under the request of the first caller
            task = asyncio.create_task(self._run_batch(batch), context=batch[0].context)
            self._in_flight.add(task)
            task.add_done_callback(self._in_flight.discard)
            await asyncio.wait({task}, timeout=MAX_WAIT_SECONDS)

    async def _run_batch(self, batch: Sequence[_Request]) -> None:
        try:
            results = await self._fetch([each.actor for each in batch])
        except Exception as error:
            if len(batch) > 1 and not isinstance(error, ServiceUnavailable):
                # an error for one caller must not affect the others, so ask for each of them alone
                await asyncio.gather(*(self._run_batch([each]) for each in batch))
                return
            for each in batch:
                if not each.result.done():
                    each.result.set_exception(error)
        else:
            for each, result in zip(batch, results, strict=True):
                if not each.result.done():
                    each.result.set_result(result)
