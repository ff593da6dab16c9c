"""What this gateway knows about access that has ended or narrowed (`chassis.domain.access_keys`).

A background task polls `identity`, so a request only looks into memory. If an RPC of this gateway has made the change,
the gateway also asks before that RPC returns. While `identity` is down, what is known stays in force.
"""

from __future__ import annotations

import asyncio
import logging
import math
import time
from collections import OrderedDict
from collections.abc import Callable, Collection
from contextlib import suppress
from dataclasses import dataclass
from typing import Final

from chassis.domain.access_keys import KEPT_SECONDS
from chassis.util.poll_intervals import scaled
from gateway.rpc.calls import Calls, InternalError
from gateway.rpc.methods import identity
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ServiceUnavailable

log = logging.getLogger(__name__)

POLL_SECONDS: Final = 1.0
CURRENT_SECONDS: Final = 2.0
"""How old the list may be when staff change something."""
WAIT_SECONDS: Final = 5.0
"""How long the gateway waits for the list, unless a request cannot go on without it."""

Watcher = Callable[[frozenset[str]], None]


@dataclass(frozen=True, slots=True)
class _Change:
    version: int
    learnt_at: float


class AccessChanges:
    """`version` rises whenever keys have changed. Versions, and not times, say whether a token was judged before or
    after a change, so a sign-in in the same second is not mistaken for an ended one."""

    def __init__(self, rpc: Calls, clock: Callable[[], float] = time.monotonic) -> None:
        self._rpc = rpc
        self._clock = clock
        self._changes: OrderedDict[str, _Change] = OrderedDict()
        self._cursor: str | None = None
        self._asked_at = -math.inf
        self._loading = asyncio.Lock()
        self.version = 0
        self.watchers: set[Watcher] = set()
        """Each is called with the keys that have just changed."""

    def list_changed(self, keys: Collection[str], since: int) -> list[str]:
        """Return those of the keys that have changed after the version `since`."""
        changed = []
        for key in keys:
            change = self._changes.get(key)
            if change is not None and change.version > since:
                changed.append(key)
        return changed

    async def require_loaded(self) -> None:
        """Load the list if this process has none yet. Raise `ServiceUnavailable`."""
        if self._cursor is not None:
            return
        async with self._loading:
            if self._cursor is None:
                await self._fetch()

    async def catch_up_for(self, actor: Actor, method: str) -> bool:
        """Bring an outdated list up to date before staff change something. Return whether it was outdated, so that the
        caller must check the token again. Raise `ServiceUnavailable` while `identity` is down."""
        is_clerk_in_visit = actor.act is not None and actor.channel == "hall"
        if method in ("GET", "HEAD") or not (actor.roles or is_clerk_in_visit):
            return False
        if self._clock() - self._asked_at < CURRENT_SECONDS:
            return False
        await self._fetch()
        return True

    async def refresh(self) -> bool:
        """Ask `identity` now, and return whether it has responded."""
        with suppress(ServiceUnavailable, InternalError, TimeoutError):
            async with asyncio.timeout(WAIT_SECONDS):
                await self._fetch()
            return True
        return False

    async def follow(self) -> None:
        """Poll `identity` until this task is cancelled."""
        was_reached = True
        while True:
            try:
                is_reached = await self.refresh()
            except Exception:
                log.exception("the changes of access could not be read")
                is_reached = False
            if was_reached and not is_reached:
                log.info("`identity` does not say whose access has ended, so staff cannot change anything")
            was_reached = is_reached
            await asyncio.sleep(scaled(POLL_SECONDS))

    async def _fetch(self) -> None:
        """Fetches may overlap. If an older response comes last, its cursor only makes the next one repeat keys."""
        asked_at = self._clock()
        since = self._cursor
        first = await self._rpc.call(identity.list_access_changes, since)
        keys = set(first["keys"])
        page = first
        while page["after"] is not None:
            page = await self._rpc.call(identity.list_access_changes, since, page["after"])
            keys.update(page["keys"])
        self._forget_expired()
        if keys:
            self._learn(frozenset(keys))
        self._cursor = first["cursor"]
        self._asked_at = max(self._asked_at, asked_at)

    def _learn(self, keys: frozenset[str]) -> None:
        self.version += 1
        change = _Change(self.version, self._clock())
        for key in keys:
            self._changes[key] = change
            self._changes.move_to_end(key)
        for watcher in tuple(self.watchers):
            watcher(keys)

    def _forget_expired(self) -> None:
        expired_before = self._clock() - KEPT_SECONDS
        while self._changes and next(iter(self._changes.values())).learnt_at < expired_before:
            self._changes.popitem(last=False)
