"""What the officer is to notice in a draft: how it differs from its predecessor, and its notes."""

from __future__ import annotations

from typing import Final

from onehall.contracts import approval_warnings as warnings
from services.cases.core.transaction import Transaction
from services.cases.documents.results.composition import Draft
from services.cases.documents.results.drafts.answer import list_answer_notes
from services.cases.documents.results.drafts.licence_warnings import list_changed, list_licence_warnings
from services.cases.documents.results.drafts.stated_values import list_unstated
from services.cases.documents.results.granted_fields import list_unknown_stated

_NOTES: Final = frozenset(
    {
        warnings.PLACEHOLDER,
        warnings.UNUSED_ANSWER,
        warnings.RENEWAL_CHANGES,
        warnings.NO_CHANGE,
        warnings.EXTENDS_LICENCE,
        warnings.RENEWAL_UNDATED,
        warnings.UNKNOWN_VALUE,
        warnings.NO_HOLDER,
    }
)


def _is_note(warning: str) -> bool:
    return warning.partition(":")[0] in _NOTES


def list_notes(tx: Transaction, draft: Draft) -> list[str]:
    basis = draft.basis
    found = [f"{warnings.UNKNOWN_VALUE}:{name}" for name in list_unknown_stated(basis.item, basis.found.form)]
    if basis.is_change:
        found += list_licence_warnings(tx, draft)
    if basis.approval.holder_warning:
        found.append(basis.approval.holder_warning)
    return [*filter(_is_note, found), *list_answer_notes(tx, draft)]


def needs_check(tx: Transaction, draft: Draft, notes: list[str]) -> bool:
    """Whether titles or words have had a say in a licence, so that the officer ticks that they have compared it."""
    basis = draft.basis
    if not basis.is_change:
        return False
    return bool(notes or list_unstated(draft) or list_changed(tx, draft))
