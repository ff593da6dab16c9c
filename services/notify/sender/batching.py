"""Request batching: joins the lookups that many tasks make in the API at the same moment into one request."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Mapping, Set
from concurrent.futures import ThreadPoolExecutor
from typing import Generic, TypeVar

MOST = 100
"""How many keys, such as the ids of people, one request has at most. The API refuses more."""

_AT_A_TIME = 4
"""How many requests of one kind may run at the same time. Further ones wait until one of these is finished."""

K = TypeVar("K")
V = TypeVar("V")


class Gathering(Generic[K, V]):
    """Collects the keys that many tasks look up, and fetches all of them with one request.

    `fetch` makes this request. It may block, because it runs in a thread. If it raises an error, every task that waits
    for the result gets this error. Each object has threads of its own, so that codes do not wait while other requests
    get no response.
    """

    def __init__(self, ask: Callable[[Set[K]], Mapping[K, V]]) -> None:
        self._ask = ask
        self._threads = ThreadPoolExecutor(_AT_A_TIME, thread_name_prefix="asking")
        self._wanted: dict[K, asyncio.Future[V | None]] = {}
        self._asking: set[asyncio.Task[None]] = set()

    async def get(self, key: K) -> V | None:
        """Return the result for this key, or None if there is none."""
        return await self.ask(key)

    def ask(self, key: K) -> asyncio.Future[V | None]:
        """Submit this key, and return a future at once. The result will be the same as that of `get`. So a task can ask
        for several things before it waits for the first one, and needs no further tasks."""
        loop = asyncio.get_running_loop()
        if not self._wanted:
            # not at once, so that tasks that have just started can add their keys
            loop.call_soon(self._start)
        return self._wanted.setdefault(key, loop.create_future())

    def _start(self) -> None:
        wanted, self._wanted = list(self._wanted.items()), {}
        for start in range(0, len(wanted), MOST):
            task = asyncio.create_task(self._answer(dict(wanted[start : start + MOST])))
            self._asking.add(task)
            task.add_done_callback(self._asking.discard)

    async def _answer(self, wanted: Mapping[K, asyncio.Future[V | None]]) -> None:
        try:
            answers = await asyncio.get_running_loop().run_in_executor(self._threads, self._ask, wanted.keys())
        except Exception as error:
            for future in wanted.values():
                future.set_exception(error)
                # asyncio would log the error if nobody waits for this result any more
                future.exception()
            return
        for key, future in wanted.items():
            future.set_result(answers.get(key))
