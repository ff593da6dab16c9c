"""Scheduler of the staff sync: polls for offices whose list of staff has to be read again. Most platforms have no
office, so the code that reads the lists is imported lazily, only when there is one."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from datetime import timedelta

from chassis.util.poll_intervals import scaled
from onehall.contracts.errors import ServiceUnavailable
from services.identity.core.transaction import Call
from services.identity.people.staff import role_mapping_store
from services.identity.people.staff.role_mapping_store import Office

SYNC_INTERVAL = timedelta(minutes=4)
"""How often an office is asked who works there. Including the time for reading the list and changing the roles,
somebody who has left loses access within five minutes."""

_POLL_SECONDS = 30.0


async def run_staff_sync(calls: Callable[[], Call], has_any: Callable[[], bool]) -> None:
    """Sync all offices when they are due, until this is cancelled. `calls` makes the `Call` context for functions of
    `identity`, and `has_any` says whether there is an office."""
    while True:
        await asyncio.sleep(scaled(_POLL_SECONDS))
        if not has_any():
            continue
        try:
            due = await asyncio.to_thread(_take_due, calls())
        except ServiceUnavailable:
            # the database is down, and `chassis` has logged that already
            continue
        if due:
            from services.identity.notices.staff_sync import sync_offices

            await sync_offices(calls, due)


def _take_due(call: Call) -> list[Office]:
    """Return the offices that have to be synced now. No other process syncs them at the same time."""
    with call.transaction() as tx:
        return role_mapping_store.take_due(tx.session, tx.now - SYNC_INTERVAL, tx.now)
