"""Stops an approval that would rest on what was erased."""

from __future__ import annotations

from chassis.domain.text_placeholders import ERASED
from onehall.contracts.errors import Fault, InvalidInput
from services.cases.casework.erasure.placeholders import list_person_texts
from services.cases.casework.erasure.protection import list_values, load_protection
from services.cases.casework.erasure.result_copies import list_stated_texts
from services.cases.core.transaction import Transaction
from services.cases.documents.results.composition import Draft


def require_nothing_erased(tx: Transaction, draft: Draft) -> None:
    if not draft.basis.found.has_erasure:
        return
    errors = _list_erased_answers(tx, draft)
    if not errors and ERASED in list_stated_texts(draft.content):
        errors.append(Fault(pointer="/result", rule="erasedValue", value=True))
    if errors:
        raise InvalidInput(errors)


def _list_erased_answers(tx: Transaction, draft: Draft) -> list[Fault]:
    """A reopened case that has lost a person's number would pass the check for earlier payments."""
    basis = draft.basis
    protection = load_protection(tx, basis.case, basis.earlier)
    # Until a case is paid, nothing protects the ID numbers in its tables, and any cell may have had one.
    needs_cells = basis.compares_payments and not protection.is_paid
    errors = []
    for value in list_values(basis.found.form):
        if value.text != ERASED:
            continue
        if protection.identifies(value) or (needs_cells and value.column):
            pointer = f"/form/{value.name}/{value.row}/{value.column}" if value.column else f"/form/{value.name}"
            errors.append(Fault(pointer=pointer, rule="erasedAnswer", value=True))
    if ERASED in list_person_texts(basis.for_whom.person).values():
        errors.append(Fault(pointer="/for_whom/person", rule="erasedAnswer", value=True))
    return errors
