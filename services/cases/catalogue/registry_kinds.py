"""Finds out what a register may be asked for: a kind of evidence, or the result of an item that another city has
issued."""

from __future__ import annotations

from typing import Final

from services.cases.catalogue.evidence_kinds import ID_NUMBER, Kind, all_kinds
from services.cases.catalogue.in_memory import Catalogue
from services.cases.catalogue.result_fields import stated_in
from services.cases.rules.answer_validation import DOCUMENT, NOT_AFTER, standalone

_KEY: Final = {"type": "string", "maxLength": 500}


def kind_of(catalogue: Catalogue, document_kind: str) -> Kind | None:
    """Return what an answer about this kind of document looks like, or None if nothing describes it."""
    if document_kind in all_kinds():
        return all_kinds()[document_kind]
    issuer = catalogue.issuer_of(document_kind)
    stated = stated_in(issuer.description) if issuer else {}
    fields = {name: standalone(field, DOCUMENT, NOT_AFTER) for name, field in stated.items()}
    if not fields:
        return None
    # the library of another city finds a certificate by some of what it says, and always by the ID number
    return Kind(document_kind, dict.fromkeys((ID_NUMBER, *fields), _KEY), fields, required=(), needed_keys=())


def results_in(catalogue: Catalogue) -> list[str]:
    """Return the codes of all results that a register may have."""
    codes = (result.code for item in catalogue.all() if (result := item.result))
    return sorted({code for code in codes if code not in all_kinds() and kind_of(catalogue, code)})
