"""Opens and closes service items, for a supervisor's page and the command line."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from chassis.db import change_log
from chassis.db.database import Database
from chassis.util import clock
from services.cases.catalogue.source import publishing

_CODES_PER_ENTRY: Final = 20


def set_online(
    database: Database, codes: Sequence[str], author: str, progress: publishing.Progress, *, online: bool
) -> list[str]:
    """Open or close items in one transaction, and return those that have changed. Raise `BrokenCatalogue`."""
    if not codes:
        return []
    plan = publishing.plan_opening(database, codes, online=online, progress=progress)
    with database.transaction() as session:
        changed = list(publishing.apply(session, plan, clock.now()).codes)
        for start in range(0, len(changed), _CODES_PER_ENTRY):
            named = ", ".join(changed[start : start + _CODES_PER_ENTRY])
            change_log.record(session, "item", named, "opened" if online else "closed", author)
    return changed
