"""Finds the source of each document in the catalogue."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Any, Final

from onehall.contracts.questions import Document, held_licence
from onehall.contracts.questions.form import ID_CARD
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.evidence_kinds import CREDIT_CODE, ID_NUMBER, all_kinds
from services.cases.catalogue.in_memory import Catalogue
from services.cases.catalogue.registry_kinds import list_holder_keys
from services.cases.catalogue.result_fields import stated_in
from services.cases.documents.evidence.domain import DEFAULT_ANSWER_DAYS, DEPARTMENT, HOLDER_NAME, ORGANISATION, Source
from services.cases.rules import answer_validation

HOLDER_KEYS: Final = {facts.ID_NUMBER: ID_NUMBER, facts.CREDIT_CODE: CREDIT_CODE, facts.NAME: HOLDER_NAME}


def sources_of(item: Mapping[str, Any], catalogue: Catalogue) -> dict[str, Source]:
    """Map the code of each document that can be fetched to its source. `item` is the description of the item.

    A source searches by the document's `keys`, or for a linked one by the account's verified number.
    """
    linked = {source.document: source for source in list_linked_sources(item, catalogue)}
    return list_keyed_sources(item, catalogue) | linked


def list_keyed_sources(item: Mapping[str, Any], catalogue: Catalogue) -> dict[str, Source]:
    found = (_source(Document.of(document), item, catalogue) for document in item.get("documents", ()))
    return {source.document: source for source in found if source is not None}


def list_linked_sources(item: Mapping[str, Any], catalogue: Catalogue) -> list[Source]:
    own_result = item.get("result", {}).get("code", "")
    sources = []
    for document in map(Document.of, item.get("documents", ())):
        linked = list_linked_types(document)
        others = [
            code for code in linked if code != own_result and (list_holder_keys(code) or catalogue.issuer_of(code))
        ]
        has_own = own_result in linked and held_licence.is_in(item) and bool(list_holder_keys(own_result))
        types = (*others, own_result) if has_own else tuple(others)
        if types:
            source = Source(
                document=document.code,
                paper="",
                kind=DEPARTMENT,
                code="",
                keys={},
                is_issued_here=any(map(catalogue.issuer_of, others)),
                types=types,
                holder_fields=find_holder_fields(item),
                own_in=document.own_in,
                own_licence=own_result if has_own else "",
            )
            sources.append(source)
    return sources


def list_linked_types(document: Document) -> list[str]:
    """The ID card is left out: it is waived once a clerk has seen it, and a register must not lower that level."""
    is_of_row = document.for_each or "--" in document.code
    if document.holder != "applicant" or document.source != "applicant" or document.keys or is_of_row:
        return []
    if "record" in document.described:
        # see `record_documents`
        return []
    return [code for code in document.proofs if code != ID_CARD]


def find_holder_fields(item: Mapping[str, Any]) -> dict[str, str]:
    """Map what identifies a holder to the first question that asks for it."""
    fields: dict[str, str] = {}
    for name, question in item.get("form", {}).get("properties", {}).items():
        if key := HOLDER_KEYS.get(question.get(facts.MARK)):
            fields.setdefault(key, name)
    return fields


def either_way(documents: Iterable[Mapping[str, Any]]) -> set[str]:
    """Return the codes of the applicant's own documents that can also be fetched.

    If the applicant consents to that, they need not hand them in.
    """
    return {each["code"] for each in documents if each["source"] == "applicant" and each.get("keys")}


def _source(document: Document, item: Mapping[str, Any], catalogue: Catalogue) -> Source | None:
    if document.source == "platform" or not document.keys:
        return None
    for document_kind, kind, code, is_issued_here in _givers(document.proofs, item, catalogue):
        return Source(
            document=document.code,
            paper=document_kind,
            kind=kind,
            code=code,
            keys=document.keys,
            answer_days=document.described.get("answer_days", DEFAULT_ANSWER_DAYS),
            is_issued_here=is_issued_here,
        )
    return None


def _givers(
    proofs: Iterable[str], item: Mapping[str, Any], catalogue: Catalogue
) -> Iterator[tuple[str, str, str, bool]]:
    for document_kind in proofs:
        issuer = catalogue.issuer_of(document_kind)
        if issuer is not None:
            yield document_kind, DEPARTMENT, issuer.department, True
        known = item.get("papers", {}).get(document_kind) or catalogue.document_kinds.get(document_kind, {})
        giver = known.get("given_by", {})
        for kind in (DEPARTMENT, ORGANISATION):
            if kind in giver:
                yield document_kind, kind, giver[kind], False


def schema_of(document_kind: str, catalogue: Catalogue, allowed: Collection[str] | None = None) -> dict[str, Any]:
    """Return the JSON Schema of an answer about this kind of document.

    It has the fields of the item or of the kind of evidence. If neither is described, any short texts are allowed.
    """
    form = form_of(document_kind, catalogue, allowed)
    if form is None:
        return _ANYTHING_SHORT
    return {"type": "object", "additionalProperties": False, "minProperties": 1} | form


def form_of(document_kind: str, catalogue: Catalogue, allowed: Collection[str] | None = None) -> dict[str, Any] | None:
    """Return the `properties` and `required` fields of the kind of document, or None if they are not described.

    Only fields in `allowed` are included; `None` includes all.
    """
    issuer = catalogue.issuer_of(document_kind)
    fields: Mapping[str, Mapping[str, Any]]
    if issuer is not None:
        fields = stated_in(issuer.description)
        required: Collection[str] = ()
    elif document_kind in all_kinds():
        fields, required = all_kinds()[document_kind].fields, all_kinds()[document_kind].required
    else:
        return None
    names = [name for name in fields if allowed is None or name in allowed]
    properties = {name: answer_validation.standalone(fields[name], answer_validation.DOCUMENT) for name in names}
    return {"properties": properties, "required": [name for name in required if name in names]}


_ANYTHING_SHORT: dict[str, Any] = {
    "type": "object",
    "minProperties": 1,
    "maxProperties": 30,
    "propertyNames": {"pattern": "^[a-z][a-z0-9_]{0,39}$"},
    "additionalProperties": {"anyOf": [{"type": "string", "maxLength": 500}, {"type": "integer"}, {"type": "boolean"}]},
}
