"""A load generator for fault injection: people file, close and rate cases without pause, and retry what fails."""

from __future__ import annotations

import threading
import uuid
from collections import Counter
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager
from itertools import cycle

import httpx2

from tests.support.factories.demo_users import People
from tests.support.servers.processes import SLOW, wait_until

ITEMS = {"residence-permit": "officer", "sole-trader": "officer2"}
"""Service item -> the officer of its department."""

ACCEPTABLE_STATUSES = {httpx2.codes.CREATED, httpx2.codes.OK, httpx2.codes.CONFLICT, httpx2.codes.SERVICE_UNAVAILABLE}
"""What the gateway may respond while something behind it is down. A conflict means that an action whose response was
lost is done."""

PAUSE_SECONDS = 0.2
"""Between two cases of one person: what waits at the end of a long fault stays an amount that can be waited for."""

RESPONSE_TIMEOUT = 2 * SLOW
"""A request waits for the end of a fault, which lasts up to a minute, and then for the recovery."""


class Load:
    """The requests and responses so far. Safe to read from the thread that injects the fault."""

    def __init__(self, people: People) -> None:
        self._people = people
        self._ending = threading.Event()
        self.cases: set[str] = set()
        """The number of every case that a filing has returned."""
        self.statuses: Counter[int | str] = Counter()
        """Counts responses by status, and connection errors by class."""

    @property
    def filed(self) -> int:
        return len(self.cases)

    def wait_for_more(self, count: int) -> None:
        """Return when so many further filings have succeeded."""
        target = self.filed + count
        wait_until(f"{count} more filings are answered", lambda: self.filed >= target)

    def end(self) -> None:
        self._ending.set()

    def work(self) -> None:
        """One person's day: each case filed, every second one closed, every fourth one rated."""
        for turn, (item, officer) in enumerate(cycle(ITEMS.items())):
            if self._ending.wait(PAUSE_SECONDS):
                return
            key = str(uuid.uuid4())
            filed = self._retry_until_done(lambda item=item, key=key: self._people.file(item=item, key=key))
            number = filed.json()["number"]
            self.cases.add(number)
            if turn % 4 < 2:
                self._retry_until_done(lambda number=number: self._people.act("clerk", number, "accept"))
                self._retry_until_done(lambda number=number, who=officer: self._people.act(who, number, "approve"))
            if turn % 4 == 0:
                self._retry_until_done(lambda number=number: self._people.rate(number))

    def _retry_until_done(self, send: Callable[[], httpx2.Response]) -> httpx2.Response:
        def try_once() -> httpx2.Response | None:
            try:
                response = send()
            except httpx2.TransportError as error:
                self.statuses[type(error).__name__] += 1
                return None
            except httpx2.HTTPStatusError as error:
                # the upload of a photo has failed, or another request that prepares an approval
                self.statuses[error.response.status_code] += 1
                if error.response.status_code == httpx2.codes.UNPROCESSABLE_CONTENT:
                    raise
                return None
            self.statuses[response.status_code] += 1
            # no retry would change this
            assert response.status_code != httpx2.codes.UNPROCESSABLE_CONTENT, response.text
            # done by an earlier attempt whose response was lost
            return response if response.is_success or response.status_code == httpx2.codes.CONFLICT else None

        return wait_until("there is an answer", try_once, RESPONSE_TIMEOUT)


@contextmanager
def under_load(people: People, concurrency: int = 4) -> Iterator[Load]:
    """All are at work when the block begins, and every request has its response when it is left."""
    for item in ITEMS:
        people.example(item)
    for username in ("citizen", "clerk", *ITEMS.values()):
        people.sign_in(username)
    load = Load(people)
    with ThreadPoolExecutor(concurrency) as pool:
        working: list[Future[None]] = [pool.submit(load.work) for _ in range(concurrency)]
        try:
            load.wait_for_more(2 * concurrency)
            yield load
        finally:
            load.end()
    for one in working:
        one.result()
