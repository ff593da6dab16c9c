"""The subscribers of live updates: the open pages in this process that wait for changes of a case."""

from __future__ import annotations

import asyncio
from collections import Counter, defaultdict
from dataclasses import dataclass, field
from itertools import chain
from typing import Final

MAX_PER_SESSION: Final = 4
"""The most pages of one session that may wait for changes. With HTTP/1.1, a browser opens six connections to a host,
and needs some of them to load pages."""

MAX_LISTENERS: Final = 4_000
"""The most pages in one process that may wait for changes."""


STAGGER_SECONDS: Final = 0.005
"""The pause, in seconds, between two pages when all of them have to ask for the newest version of their cases."""


class TooManyListeners(Exception):
    """This session, or all sessions together, have reached the limit of pages that wait for changes."""


@dataclass(eq=False, slots=True)
class Listener:
    """An open page that waits for changes of a case. `seen` says how many entries the case's history had when the page
    was made.

    `is_for_another` is set for the page of somebody who acts for the applicant: it is not notified about ratings.
    `needs_resync` says that messages may have been lost, so that `cases` has to be asked whether the case has changed.
    `needs_check` says that the visitor's access may have ended.
    """

    number: str
    session: str
    seen: int
    is_for_another: bool = False
    needs_resync: bool = False
    needs_check: bool = False
    newest: int = 0
    woken: asyncio.Event = field(default_factory=asyncio.Event)

    def notify(self, sequence: int) -> None:
        self.newest = max(self.newest, sequence)
        if self.newest > self.seen:
            self.woken.set()

    def check_access(self) -> None:
        self.needs_check = True
        self.woken.set()

    def resync(self) -> None:
        self.needs_resync = True
        self.woken.set()


class Listeners:
    """All open pages of this process. The event `any_connected` is set while there is at least one."""

    def __init__(self) -> None:
        self._of_case: defaultdict[str, set[Listener]] = defaultdict(set)
        self._of_session: Counter[str] = Counter()
        self.any_connected = asyncio.Event()

    def __len__(self) -> int:
        return self._of_session.total()

    def add(self, number: str, session: str, seen: int, *, is_for_another: bool = False) -> Listener:
        if len(self) >= MAX_LISTENERS or self._of_session[session] >= MAX_PER_SESSION:
            raise TooManyListeners
        listener = Listener(number, session, seen, is_for_another)
        self._of_case[number].add(listener)
        self._of_session[session] += 1
        self.any_connected.set()
        return listener

    def remove(self, listener: Listener) -> None:
        of_case = self._of_case[listener.number]
        of_case.discard(listener)
        if not of_case:
            del self._of_case[listener.number]
        self._of_session[listener.session] -= 1
        if not self._of_session[listener.session]:
            del self._of_session[listener.session]
        if not self._of_session:
            self.any_connected.clear()

    def notify(self, number: str, sequence: int, *, is_opinion: bool = False) -> None:
        for listener in self._of_case.get(number, ()):
            if not (is_opinion and listener.is_for_another):
                listener.notify(sequence)

    def resync(self) -> None:
        """Make all open pages ask `cases` for the newest version of their case, because messages may have been lost.
        They ask one after the other."""
        loop = asyncio.get_running_loop()
        for index, listener in enumerate(chain.from_iterable(self._of_case.values())):
            loop.call_later(index * STAGGER_SECONDS, listener.resync)
