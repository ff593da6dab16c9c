"""Finds documents that the applicant is not asked for, and that nothing fetches either.

Published items may have them, so a file gets only a warning. The editor refuses a required one.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any, Final

from onehall.contracts.questions import Document
from services.cases.catalogue.errors import ItemError
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.validation.error_messages import item_error

UNPROVIDED: Final = "unprovided"


def list_unprovided(item: ServiceItem, catalogue: Catalogue) -> list[Document]:
    return [document for document in item.documents if not _is_provided(document, item, catalogue)]


def list_warnings(new: Sequence[dict[str, Any]], others: Sequence[dict[str, Any]]) -> Iterator[ItemError]:
    catalogue = Catalogue(map(ServiceItem, [*others, *new]))
    for item in map(ServiceItem, new):
        for index, document in enumerate(item.documents):
            if document.is_required and not _is_provided(document, item, catalogue):
                yield item_error(item.code, f"$.documents[{index}].source", UNPROVIDED, name=document.name)


def _is_provided(document: Document, item: ServiceItem, catalogue: Catalogue) -> bool:
    if document.source == "applicant":
        return True
    if "record" in document.described and not document.is_required:
        # without it, the officer only sees "not checked"
        return True
    can_be_searched = document.source == "department" and bool(document.keys)
    for code in document.proofs:
        kind = catalogue.document_kinds.get(code, {})
        if kind.get("held"):
            return True
        if can_be_searched and ("given_by" in kind or catalogue.issuer_of(code)):
            return True
    return any(code in document.proofs for code in _list_results_of_other_parts(item, catalogue))


def _list_results_of_other_parts(item: ServiceItem, catalogue: Catalogue) -> Iterator[str]:
    if catalogue.bundle_of(item) is None:
        return
    for bundle in catalogue.all():
        parts = [part.item for part in bundle.parts] if bundle.is_joint else []
        if item.code not in parts:
            continue
        for code in parts:
            if code != item.code and code in catalogue and (result := catalogue.get(code).result):
                yield result.code
