"""Lets `cases` check and record the key of files before anything is written with it."""

from __future__ import annotations

import asyncio
import logging
from contextlib import suppress
from typing import Final

from chassis.crypto import key_ids
from chassis.util.poll_intervals import scaled
from gateway.files.store import FileStore
from gateway.rpc.calls import Calls, InternalError
from gateway.rpc.methods import cases
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import ServiceError

log = logging.getLogger(__name__)

_START_SECONDS: Final = 5.0
_RETRY_SECONDS: Final = 0.5


class KeyClaim:
    def __init__(self, rpc: Calls, store: FileStore) -> None:
        self._rpc = rpc
        self._store = store
        self._is_claimed = False

    async def start(self) -> None:
        """End the process if it lacks a key. While `cases` is down it starts, and ends at the first answer instead."""
        self._store.hold_writes()
        with suppress(TimeoutError):
            async with asyncio.timeout(_START_SECONDS):
                await self.renew()

    async def follow(self) -> None:
        while True:
            await asyncio.sleep(scaled(key_ids.CLAIM_SECONDS) if self._is_claimed else _RETRY_SECONDS)
            await self.renew()

    async def renew(self) -> None:
        is_starting = not self._is_claimed
        try:
            missing = await self._rpc.by(SYSTEM).call(cases.claim_files_key, self._store.keys.ids, is_starting)
        except (ServiceError, InternalError) as error:
            log.debug("the key of files is not claimed; trying again: %s", type(error).__name__)
            return
        if missing:
            if is_starting:
                key_ids.refuse_to_start("files", missing)
            # one new replica with a new key must not end all that are serving people
            log.error("%s", key_ids.describe_missing("files", missing))
        self._is_claimed = True
        self._store.allow_writes()
