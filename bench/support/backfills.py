"""Lets `cases` index the seeded cases before a measurement. Its timers would otherwise do so at a random moment of the
next five minutes, and slow down whatever is measured then."""

from __future__ import annotations

import time

from bench.filing_cost import cpu_by_process
from bench.support import seed_cases
from chassis.db.database import Database
from cli.local.platform import Platform
from services.cases.catalogue import store
from tests.support.servers.processes import wait_until

_TIMEOUT = 900
_SAMPLE_SECONDS = 6
"""Longer than the pause of a timer that has work left."""
_MAX_IDLE_CORES = 0.15


def run_backfills(platform: Platform) -> None:
    url = platform.environment["ONEHALL_CASES_DATABASE_URL"]
    seed_cases.encrypt_forms(url, platform.environment["ONEHALL_CASES_KEY"])
    database = Database(url, pool_size=1)
    try:
        # a new revision of the catalogue wakes the timers
        with database.transaction() as session:
            store.increment_revision(session)
    finally:
        database.dispose()
    wait_until_idle(platform)


def wait_until_idle(platform: Platform) -> None:
    wait_until("the backfills have ended", lambda: _is_idle(platform), _TIMEOUT)


def _is_idle(platform: Platform) -> bool:
    before = sum(cpu_by_process(platform).values())
    time.sleep(_SAMPLE_SECONDS)
    return sum(cpu_by_process(platform).values()) - before < _MAX_IDLE_CORES * _SAMPLE_SECONDS
