"""Opens and closes service items, for a supervisor's page and the command line."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from chassis.db import change_log
from chassis.db.database import Database
from chassis.util import clock
from onehall.contracts.errors import NotFound
from services.cases.catalogue.source import publishing
from services.cases.core.signing.notifications import warn_of_easing
from services.cases.core.signing.requirement import find_service_requirement
from services.cases.core.transaction import Transaction
from services.cases.filing.automatic.store import save_stopped
from services.cases.item_editing.opening.queries import supervised_items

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


def set_automatic_stopped(tx: Transaction, code: str, is_stopped: bool) -> None:
    """Stop or resume automatic approval. This is no new version, so it needs no review, disturbs no draft, and holds
    on every replica from the next filing on."""
    if not any(item.code == code and item.automatic for item in supervised_items(tx)):
        raise NotFound("item", code)
    if not save_stopped(tx.session, code, is_stopped=is_stopped):
        return
    change = "automatic approval stopped" if is_stopped else "automatic approval resumed"
    change_log.record(tx.session, "item", code, change, tx.actor.subject)
    if not is_stopped:
        # Like a lowered level, this takes later cases out of the signers' hands.
        warn_of_easing(tx, find_service_requirement(tx, tx.catalogue.get(code)).signers)
