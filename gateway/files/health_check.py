"""Periodic health checks of whether the file store and the virus scanner are available, even if nobody uploads a
file."""

from __future__ import annotations

import asyncio
from contextlib import suppress

from chassis.observability import dependency_health
from gateway.files.store import FileStore, in_thread
from gateway.files.virus_scanner import Clamd, NoScanner

INTERVAL_SECONDS = 60.0
STORE_SECONDS = 60.0


async def run_health_checks(store: FileStore, scanner: Clamd | NoScanner) -> None:
    """Check the file store and the scanner periodically, until cancelled."""
    dependency_health.expect(dependency_health.FILES, dependency_health.SCANNER)
    while True:
        await check_once(store, scanner)
        await asyncio.sleep(INTERVAL_SECONDS)


async def check_once(store: FileStore, scanner: Clamd | NoScanner) -> None:
    # a scan may have failed because of its file, so only one that has worked replaces the check
    if not _is_scanner_up() or dependency_health.seconds_unused(dependency_health.SCANNER) >= INTERVAL_SECONDS:
        await scanner.check_health()
    if _is_scanner_up():
        await scanner.check_signatures()
    # The store is checked also while it is in use, because a download does not show that it can be written to. Any
    # error counts, and so does a disk that hangs: if the checks ended, no alert would fire
    with suppress(Exception), dependency_health.checking(dependency_health.FILES, Exception):
        async with asyncio.timeout(STORE_SECONDS):
            await in_thread(store.check_health)


def _is_scanner_up() -> bool:
    status = dependency_health.statuses().get(dependency_health.SCANNER)
    return status is not None and status.fault is None
