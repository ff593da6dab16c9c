"""Returns the encounters of a case: the entries in which the applicant was served. They have no names and no text.

`rating` needs them, but services do not call each other. So the gateway asks this module, which checks who may see the
case, and sends the response to `rating`.
"""

from __future__ import annotations

from typing import Any

from onehall.contracts import access
from onehall.contracts.encounters import is_encounter
from onehall.contracts.errors import NotFound, ServiceError
from onehall.contracts.successors import HandoverHistory
from services.cases.casework.progress.codes import ProgressKeys
from services.cases.casework.progress.queries import find
from services.cases.casework.progress.views import encounters_view
from services.cases.catalogue import handovers
from services.cases.core import access_log, store
from services.cases.core.responsibility import list_responsible
from services.cases.core.transaction import Transaction
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.correction_history import undone_in


def get_encounters(tx: Transaction, number: str) -> dict[str, Any]:
    """Return the encounters of a case that the actor may see. The access is logged if the reader is not the
    applicant."""
    case = store.load_case(tx.session, number) if is_case_number(number) else None
    if case is None:
        raise NotFound("case", number)
    roles.require_visible(tx.actor, case)
    access_log.log_access(tx, case, access.HISTORY, None)
    return _encounters(tx, case, is_by_code=False)


def look_up_encounters(
    tx: Transaction, keys: ProgressKeys, number: object, code: object
) -> dict[str, Any] | ServiceError:
    """Return the encounters of the case that the code opens, or an error.

    The caller raises the error after the commit, because the failed attempt must be counted.
    """
    found = find(tx, keys, number, code)
    return found if isinstance(found, ServiceError) else _encounters(tx, found, is_by_code=True)


def _encounters(tx: Transaction, case: Case, *, is_by_code: bool) -> dict[str, Any]:
    name = tx.item(case.item, case.item_version).name
    history = store.load_history(tx, case.number)
    undone = undone_in(history)
    # what happened before the case was imported from another system counts there
    entries = [
        entry
        for entry in history
        if entry.sequence > 0 and entry.sequence not in undone and is_encounter(entry.event, entry.details)
    ]
    is_recorded = all(entry.responsible for entry in entries)
    periods = HandoverHistory() if is_recorded else handovers.load_history(tx.session)
    responsible = list_responsible(case, history, periods)
    return encounters_view(case, name, entries, responsible, is_by_code=is_by_code)
