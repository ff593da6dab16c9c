"""The current status of external cases, which `notify` reads when it sends a message about one."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final, TypedDict

from sqlalchemy import text

from services.cases.core.transaction import Transaction

_LOAD: Final = text(
    """
    SELECT number, status, decision, site -> 'name' AS name FROM external_cases WHERE number = ANY (:numbers)
    UNION ALL SELECT number, 'removed', NULL, NULL FROM removed_external_cases WHERE number = ANY (:numbers)
    """
)


class ExternalStanding(TypedDict):
    status: str
    """A removed case has `removed`, so that no message about its status is still true."""
    decision: str | None
    office: dict[str, str]
    """The name of the site."""
    is_external: bool


def list_external_standing(tx: Transaction, numbers: Sequence[str]) -> dict[str, ExternalStanding]:
    """The caller checks who asks. Unknown numbers are left out."""
    found = {}
    for row in tx.session.execute(_LOAD, {"numbers": list(numbers)}):
        name = row.name or {}
        found[row.number] = ExternalStanding(status=row.status, decision=row.decision, office=name, is_external=True)
    return found
