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

from contracts.actors import Actor
from contracts.errors import ServiceUnavailable

MOST = 100
LONGEST_WAIT = 0.1
"""How many seconds new callers wait for the reply to the current call. After that, the next call begins even if the
current one has no reply yet."""


@dataclass(frozen=True, slots=True)
class _Asking:
    actor: Actor
    answer: asyncio.Future[Any]
    context: contextvars.Context


class Together:
    """Combines the calls of many callers into one. `ask` is the function that makes the call: it takes a list of
    callers, and returns a result for each."""

    def __init__(self, ask: Callable[[Sequence[Actor]], Awaitable[Sequence[Any]]]) -> None:
        self._ask = ask
        self._waiting: list[_Asking] = []
        self._asking: asyncio.Task[None] | None = None
        self._under_way: set[asyncio.Task[None]] = set()

    async def answer_for(self, actor: Actor) -> Any:
        answer = asyncio.get_running_loop().create_future()
        self._waiting.append(_Asking(actor, answer, contextvars.copy_context()))
        if self._asking is None or self._asking.done():
            self._asking = asyncio.create_task(self._ask_all())
        return await answer

    async def _ask_all(self) -> None:
        while self._waiting:
            asked, self._waiting = self._waiting[:MOST], self._waiting[MOST:]
            # the service logs the call under the request of the first caller
            question = asyncio.create_task(self._ask_for(asked), context=asked[0].context)
            self._under_way.add(question)
            question.add_done_callback(self._under_way.discard)
            await asyncio.wait({question}, timeout=LONGEST_WAIT)

    async def _ask_for(self, asked: Sequence[_Asking]) -> None:
        try:
            answers = await self._ask([each.actor for each in asked])
        except Exception as error:
            if len(asked) > 1 and not isinstance(error, ServiceUnavailable):
                # an error for one caller must not affect the others, so ask for each of them alone
                await asyncio.gather(*(self._ask_for([each]) for each in asked))
                return
            for each in asked:
                if not each.answer.done():
                    each.answer.set_exception(error)
        else:
            for each, answer in zip(asked, answers, strict=True):
                if not each.answer.done():
                    each.answer.set_result(answer)
