"""A case as its partner gets it."""

from __future__ import annotations

from chassis.domain.responses.cases import CaseView
from chassis.util.timestamps import time_view
from services.cases.core.handling.staff_version_conflicts import last_readable
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import roles


def hide_ratings(tx: Transaction, case: CaseView) -> CaseView:
    """Return the view of a case for the actor. For a partner, `sequence` and `updated_at` leave out entries about
    ratings: one more entry after the closing would be a rating, and several would be a bad one."""
    if not roles.is_partner(tx.actor) or case["sequence"] == 1:
        return case
    last = last_readable(tx, case["number"])
    if last.sequence == case["sequence"]:
        return case
    return {**case, "sequence": last.sequence, "updated_at": time_view(last.at)}
