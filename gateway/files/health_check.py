"""Periodic health checks of whether the file store and the virus scanner are available, even if nobody uploads a
file."""

from __future__ import annotations

import asyncio
from contextlib import suppress

from chassis.observability import dependency_health
from gateway.files.store import STORE_AWAY, FileStore, in_thread
from gateway.files.virus_scanner import Clamd, Nobody

EVERY_SECONDS = 60.0


async def keep_looking(store: FileStore, scanner: Clamd | Nobody) -> None:
    """Check the file store and the scanner periodically, until cancelled."""
    dependency_health.expect(dependency_health.FILES, dependency_health.SCANNER)
    while True:
        if dependency_health.seconds_unused(dependency_health.SCANNER) >= EVERY_SECONDS:
            await scanner.look()
        if dependency_health.seconds_unused(dependency_health.FILES) >= EVERY_SECONDS:
            with suppress(*STORE_AWAY), dependency_health.using(dependency_health.FILES, STORE_AWAY):
                await in_thread(store.look)
        await asyncio.sleep(EVERY_SECONDS)
