"""Finds the documents of an item that can be fetched now, and their sources. The form asks for consent to fetch
them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from chassis.domain.responses.evidence import FetchableDocument
from chassis.domain.responses.items import NamedItem
from onehall.contracts.questions import conditional_documents
from services.cases.catalogue.in_memory import Catalogue
from services.cases.catalogue.joint_parts import parts_of
from services.cases.core.transaction import Transaction, TransactionFactory
from services.cases.documents.evidence import domain, views
from services.cases.documents.evidence.domain import Source
from services.cases.documents.evidence.source_lookup import list_keyed_sources
from services.cases.documents.evidence_sources import store as source_store
from services.cases.documents.evidence_sources.agreements import allowing
from services.cases.rules import validation


def askable(tx: Transaction, sources: Iterable[Source], item: str) -> list[Source]:
    """Return those of the sources that may be asked for evidence now.

    Organisations may only be asked with an agreement. This takes one query for each organisation.
    """
    candidates = list(sources)
    organisations = {source.code for source in candidates if source.kind == domain.ORGANISATION}
    agreements = {code: source_store.agreements_of(tx.session, code) for code in sorted(organisations)}
    return [
        source
        for source in candidates
        if source.kind == domain.DEPARTMENT or allowing(agreements[source.code], source.paper, item, tx.now)
    ]


def described(
    tx: Transaction, description: Mapping[str, Any], answers: Mapping[str, Any] | None = None
) -> list[FetchableDocument]:
    """Describe the documents of an item that can be fetched. The form and API clients use these descriptions.

    For a joint item these are the documents of parts that begin with the filing. Each entry lists the `items` that it
    serves, including parts that begin later and need the same document.
    """
    offered: list[FetchableDocument] = []
    for item, fields, is_later in items_of_form(tx.catalogue, description, answers):
        for view in _views(tx, item, fields):
            known = next((each for each in offered if _is_one(each, view, is_later=is_later)), None)
            if known:
                known["items"] += view["items"]
                known["keys"] += [key for key in view["keys"] if key not in known["keys"]]
            elif not is_later:
                offered.append(view)
    return offered


def _views(tx: Transaction, item: Mapping[str, Any], fields: Mapping[str, str]) -> Iterator[FetchableDocument]:
    names = {each["code"]: each["name"] for each in item["documents"]}
    for each in askable(tx, list_keyed_sources(item, tx.catalogue).values(), item["code"]):
        keys = [fields[key] if fields else key for key in each.keys.values() if not fields or key in fields]
        served = [NamedItem(item=item["code"], item_name=item["name"])]
        yield views.fetchable_view(each, tx.catalogue, names[each.document], keys, served)


def _is_one(one: Mapping[str, Any], other: Mapping[str, Any], *, is_later: bool) -> bool:
    """Return whether one consent covers both documents.

    It does if both are the same kind of document from the same source with the same search keys. A filing names
    documents by code, so the same code is enough, too. For a part that begins later (`is_later`) it is not, because
    `joint_sharing` gives such a part evidence by kind, not by code.
    """
    if one["document"] == other["document"] and not is_later:
        return True
    is_same_kind = all(one[name] == other[name] for name in ("paper", "source_kind", "source"))
    return is_same_kind and set(one["keys"]) == set(other["keys"])


def require_consents(documents: Sequence[str] | None) -> tuple[str, ...]:
    """Return the documents that a filing consents to, without duplicates.

    Whether they can be fetched is checked later.
    """
    validation.require_storable(documents, "/consents")
    return tuple(dict.fromkeys(documents or ()))


def documents_of(catalogue: Catalogue, description: Mapping[str, Any]) -> set[str]:
    """Return the codes of documents that a filing may consent to."""
    items = [item for item, _, is_later in items_of_form(catalogue, description) if not is_later]
    return {document for item in items for document in list_keyed_sources(item, catalogue)}


def with_fetched(transaction: TransactionFactory, catalogue: Catalogue, description: dict[str, Any]) -> dict[str, Any]:
    """Add `fetched`, the documents that can be fetched, to an item's description.

    If the item has no such documents, the database is not read.
    """
    if not documents_of(catalogue, description):
        return description
    with transaction() as tx:
        return description | {"fetched": described(tx, description)}


def items_of_form(
    catalogue: Catalogue, description: Mapping[str, Any], answers: Mapping[str, Any] | None = None
) -> Iterator[tuple[Mapping[str, Any], Mapping[str, str], bool]]:
    """Yield the items whose documents can be fetched with one form: the item itself, or each part of a joint item.

    Each comes with a map from its own fields to the fields of the joint form, and with a value that says whether the
    part begins later. Such parts come last. If only parts that begin later need a document, the applicant does not
    consent in the form, but after the part has begun.
    """
    if "parts" not in description:
        yield description, {}, False
    for part in sorted(parts_of(description), key=lambda part: bool(part.needs)):
        if part.item in catalogue:
            item = catalogue.get(part.item).description
            if answers is not None and conditional_documents.has_conditions(item):
                item = conditional_documents.resolve(item, part.form_of(answers, item["form"]))
            yield item, part.fields, bool(part.needs)
