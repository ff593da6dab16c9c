"""Finds out what a register may be asked for: a kind of evidence, a document type, or the result of an item that
another city has issued."""

from __future__ import annotations

from typing import Any, Final

from onehall.contracts.questions.form import BUSINESS_LICENCE, ID_CARD
from onehall.contracts.records.documents import list_facts
from services.cases.catalogue.document_kinds import shipped_types
from services.cases.catalogue.evidence_kinds import CREDIT_CODE, ID_NUMBER, Kind, all_kinds
from services.cases.catalogue.in_memory import Catalogue
from services.cases.catalogue.record_rules import TYPE_PREFIX
from services.cases.catalogue.result_fields import stated_in
from services.cases.rules.answer_validation import DOCUMENT, NOT_AFTER, standalone

_KEY: Final = {"type": "string", "maxLength": 500}
_TEXT: Final = {"type": "string", "minLength": 1, "maxLength": 200}
_HOLDER_KEYS: Final = {"person": {ID_NUMBER}, "company": {CREDIT_CODE}, "either": {ID_NUMBER, CREDIT_CODE}}

_GENERAL_FIELDS: Final[dict[str, dict[str, Any]]] = {
    "certificate_number": {**_TEXT, "x-title": {"zh-Hans": "证照编号", "zh-Hant": "證照編號", "en": "Number"}},
    "holder_name": {**_TEXT, "x-title": {"zh-Hans": "持证人", "zh-Hant": "持證人", "en": "Holder"}},
    "issued_by": {**_TEXT, "x-title": {"zh-Hans": "签发机关", "zh-Hant": "簽發機關", "en": "Issued by"}},
    "valid_from": {
        **_TEXT,
        "format": "date",
        "x-title": {"zh-Hans": "生效日期", "zh-Hant": "生效日期", "en": "Valid from"},
    },
}
"""What a library says of a document type that `evidence_kinds.yaml` does not describe."""


def kind_of(catalogue: Catalogue, document_kind: str) -> Kind | None:
    """Return what an answer about this kind of document looks like, or None if nothing describes it."""
    if document_kind in all_kinds():
        return all_kinds()[document_kind]
    issuer = catalogue.issuer_of(document_kind)
    # an item without a family may have a result with the code of a type, and a register that knows its fields
    if is_single(document_kind) and (issuer is None or catalogue.family_of(document_kind)):
        return make_general_kind(document_kind)
    stated = stated_in(issuer.description) if issuer else {}
    fields = {name: standalone(field, DOCUMENT, NOT_AFTER) for name, field in stated.items()}
    if not fields:
        return None
    # the library of another city finds a certificate by some of what it says, and always by the ID number
    return Kind(document_kind, dict.fromkeys((ID_NUMBER, *fields), _KEY), fields, required=(), needed_keys=())


def make_general_kind(document_type: str) -> Kind:
    keys = dict.fromkeys(sorted(list_holder_keys(document_type)), _KEY)
    required = ("certificate_number", "holder_name", "issued_by")
    return Kind(document_type, keys, list_general_fields(document_type), required, needed_keys=())


def list_general_fields(document_type: str) -> dict[str, dict[str, Any]]:
    """The type's facts come first, because they tell documents apart."""
    facts = {fact.name: {**_TEXT, "x-title": dict(fact.title)} for fact in list_facts(document_type)}
    return facts | _GENERAL_FIELDS


def results_in(catalogue: Catalogue) -> list[str]:
    """Return the codes of all results and document types that a register may have."""
    codes = (result.code for item in catalogue.all() if (result := item.result))
    return sorted({code for code in (*codes, *shipped_types()) if code not in all_kinds() and kind_of(catalogue, code)})


def is_single(document_type: str) -> bool:
    """Return whether a holder has at most one. Only then may a register respond with one document."""
    known = shipped_types().get(document_type)
    return known is not None and not known.several and not known.record


def is_listed(document_type: str) -> bool:
    """Return whether a holder may have several, so that only a library that gives lists is asked for it."""
    known = shipped_types().get(document_type)
    return known is None or (known.several and not known.record)


def list_holder_keys(document_type: str) -> set[str]:
    """Return the holder's numbers by which alone a linked type is found. What an account proves is not fetched."""
    if document_type in (ID_CARD, BUSINESS_LICENCE) or document_type.startswith(TYPE_PREFIX):
        return set()
    if known := shipped_types().get(document_type):
        return _HOLDER_KEYS.get(known.held_by, set())
    return _HOLDER_KEYS["either"]
