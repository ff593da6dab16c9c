"""Saves the numbers that departments' own systems have for cases."""

from __future__ import annotations

from chassis.domain.responses.cases import CaseReferences
from onehall.contracts.errors import Fault, InvalidInput, NotFound, NotPermitted
from services.cases.core import store as cases
from services.cases.core.external_references import store
from services.cases.core.external_references.domain import require_reference
from services.cases.core.external_references.store import Reference
from services.cases.core.transaction import Transaction
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles


def add_reference(tx: Transaction, number: str, reference: object) -> CaseReferences:
    """Save the number that a department's system has for a case. A repeated request changes nothing. Return all numbers
    that others have for the case.

    Raise `NotPermitted` for everybody but departments' own case systems. Raise `InvalidInput` if the department has
    this number for another case.
    """
    case = cases.load_case(tx.session, number) if is_case_number(number) else None
    if case is None:
        raise NotFound("case", str(number)[:64])
    roles.require_visible(tx.actor, case)
    if not tx.actor.is_case_system:
        raise NotPermitted("add_reference")
    department = str(tx.actor.department)
    known = require_reference(reference, tx.now.date())
    is_taken = bool(store.add(tx.session, [Reference(department, known, number)], tx.now))
    if is_taken and store.load(tx.session, department, [known]).get(known) != number:
        raise InvalidInput([Fault(pointer="/reference", rule="unique", value="case")])
    existing = store.list_of(tx.session, [number])
    return {"items": [{"owner": each.owner, "reference": each.reference} for each in existing], "next": None}
