"""What a department's officers see of its own case systems."""

from __future__ import annotations

from typing import Any

from chassis.util.timestamps import time_view
from services.cases.catalogue import store as catalogue
from services.cases.core.handling import assignable_officers
from services.cases.core.transaction import Transaction
from services.cases.integrations.case_systems import store
from services.cases.integrations.case_systems.officer_scope import own_items, scope_of
from services.cases.lists.worklist import require_officer
from services.cases.rules.workflow.states import SUPERVISOR


def get_systems(tx: Transaction) -> dict[str, Any]:
    """Return the `systems` that have called for the officer's department, and its `items`, each with the `system` that
    gets its new cases.

    `may_choose` says whether the officer may change that.
    """
    require_officer(tx.actor)
    assignable_officers.remember(tx)
    # another replica may have saved the newest choice, so the catalogue in memory does not have it yet
    chosen = catalogue.list_systems(tx.session)
    systems = store.list_systems(tx.session, scope_of(tx.actor))
    known = {row.subject for row in systems}
    return {
        "systems": [
            {"subject": row.subject, "name": row.name, "called_at": time_view(row.seen_at), "open": row.open}
            for row in systems
        ],
        "items": [
            {
                "code": item.code,
                "name": item.name,
                "region": item.region,
                "system": found.system if found and found.system in known else None,
            }
            for item in own_items(tx)
            for found in (chosen.get(item.code),)
        ],
        "may_choose": tx.actor.has_role(SUPERVISOR),
    }
