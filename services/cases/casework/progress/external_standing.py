"""The current status of external cases, which `notify` reads when it sends a message about one."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from sqlalchemy import text

from chassis.domain.responses.progress import Standing
from services.cases.core.transaction import Transaction

_LOAD: Final = text(
    """
    SELECT number, status, decision, site -> 'name' AS name FROM external_cases WHERE number = ANY (:numbers)
    UNION ALL SELECT number, 'removed', NULL, NULL FROM removed_external_cases WHERE number = ANY (:numbers)
    """
)


def list_external_standing(tx: Transaction, numbers: Sequence[str]) -> dict[str, Standing]:
    """The caller checks who asks. Unknown numbers are left out."""
    found = {}
    for row in tx.session.execute(_LOAD, {"numbers": list(numbers)}):
        name = row.name or {}
        found[row.number] = Standing(status=row.status, decision=row.decision, office=name, is_external=True)
    return found
