"""Request batching: joins the lookups that many tasks make in the API at the same moment into one request."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Mapping, Set
from concurrent.futures import ThreadPoolExecutor

MAX_BATCH_SIZE = 100
"""How many keys, such as the ids of people, one request has at most. The API refuses more."""

_MAX_CONCURRENT = 4
"""How many requests of one kind may run at the same time. Further ones wait until one of these is finished."""


class Batcher[K, V]:
    """Collects the keys that many tasks look up, and fetches all of them with one request.

    `fetch` makes this request. It may block, because it runs in a thread. If it raises an error, every task that waits
    for the result gets this error. Each object has threads of its own, so that codes do not wait while other requests
    get no response.
    """

    def __init__(self, fetch: Callable[[Set[K]], Mapping[K, V]]) -> None:
        self._fetch = fetch
        self._threads = ThreadPoolExecutor(_MAX_CONCURRENT, thread_name_prefix="asking")
        self._pending: dict[K, asyncio.Future[V | None]] = {}
        self._tasks: set[asyncio.Task[None]] = set()

    async def get(self, key: K) -> V | None:
        """Return the result for this key, or None if there is none."""
        return await self.submit(key)

    def submit(self, key: K) -> asyncio.Future[V | None]:
        """Submit this key, and return a future at once. The result will be the same as that of `get`. So a task can ask
        for several things before it waits for the first one, and needs no further tasks."""
        loop = asyncio.get_running_loop()
        if not self._pending:
            # not at once, so that tasks that have just started can add their keys
            loop.call_soon(self._start)
        return self._pending.setdefault(key, loop.create_future())

    def _start(self) -> None:
        pending, self._pending = list(self._pending.items()), {}
        for start in range(0, len(pending), MAX_BATCH_SIZE):
            task = asyncio.create_task(self._resolve(dict(pending[start : start + MAX_BATCH_SIZE])))
            self._tasks.add(task)
            task.add_done_callback(self._tasks.discard)

    async def _resolve(self, pending: Mapping[K, asyncio.Future[V | None]]) -> None:
        try:
            results = await asyncio.get_running_loop().run_in_executor(self._threads, self._fetch, pending.keys())
        except Exception as error:
            for future in pending.values():
                future.set_exception(error)
                # asyncio would log the error if nobody waits for this result any more
                future.exception()
            return
        for key, future in pending.items():
            future.set_result(results.get(key))
