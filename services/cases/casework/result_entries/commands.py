"""Saves an officer's entries."""

from __future__ import annotations

import json
from typing import Final

from chassis.domain.responses.result_drafts import TypedEntries
from onehall.contracts.errors import ActionNotAllowed, CaseChanged, Fault, InvalidInput, NotPermitted
from services.cases.casework.result_entries import store
from services.cases.core import locking_and_history
from services.cases.core.handling.staff_version_conflicts import versions_read
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.permissions import is_free_for

MAX_LENGTH: Final = 50_000
_ACTION: Final = "save_result_entries"


def save_entries(tx: Transaction, number: str, entries: TypedEntries, sequence: int) -> None:
    """Replace the entries of an open case. `sequence` is the version of the case that the officer has read."""
    case = locking_and_history.require_case(locking_and_history.lock(tx.session, number), str(number)[:64])
    roles.require_visible(tx.actor, case)
    if not roles.may_work_on(tx.actor, case) or not is_free_for(tx.actor, case, roles.roles_of(tx.actor, case)):
        raise NotPermitted(_ACTION)
    if case.status not in states.OPEN:
        raise ActionNotAllowed(_ACTION, case.status)
    if case.sequence not in (versions_read(tx, case, [sequence]) or ()):
        # a colleague may have saved other entries with that change
        raise CaseChanged(case.number, case.sequence)
    if len(json.dumps(entries, ensure_ascii=False)) > MAX_LENGTH:
        raise InvalidInput([Fault(pointer="/result/entries", rule="maxLength", value=MAX_LENGTH)])
    if not entries["inputs"] and not entries["ticks"]:
        store.delete(tx.session, case.number)
        return
    saved = store.SavedEntries(entries, tx.actor.hand, case.sequence)
    store.save(tx.session, tx.ciphers.result_entries, case.number, saved)
