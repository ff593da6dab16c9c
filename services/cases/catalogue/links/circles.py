"""Finds services that need each other's results, for a report.

Publishing refuses a circle only if nobody outside the catalogue could issue one of its documents. Here a type counts as
issued by the city's services alone as soon as one of them issues it, so a person has to judge each circle.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from onehall.contracts.questions import Document
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION
from services.cases.catalogue.service_item import ServiceItem
from services.cases.catalogue.validation.circular_and_strange_proofs import ProofGraph


class Need(NamedTuple):
    """An item, and its document that the next item of the circle issues."""

    item: ServiceItem
    document: Document


def find_circles(items: Iterable[ServiceItem]) -> Iterator[list[Need]]:
    owners = {}
    ways = []
    for item in items:
        for index, documents in enumerate(_list_ways(item)):
            code = f"{item.code} {index}"
            owners[code] = item
            ways.append(item.description | {"code": code, "documents": [document.described for document in documents]})
    graph = ProofGraph.of(ways, {})
    for cycle in graph.cycles():
        codes = [code for _, code in cycle]
        circle = []
        for code, needed in zip(codes, [*codes[1:], codes[0]], strict=True):
            if way := graph.items.get(code):
                index = next(index for index, accepted in graph.needs(way) if needed in accepted)
                circle.append(Need(owners[code], Document.of(way["documents"][index])))
        yield circle


def _list_ways(item: ServiceItem) -> Iterator[list[Document]]:
    """Yield the applicant's own documents for each situation in which a first one is issued. A service that only
    replaces or ends a licence rightly needs it."""
    if item.result is None or not item.result.is_issuer:
        return
    own = [document for document in item.documents if document.holder in (None, "applicant")]
    for situation in _list_situations(item) or [None]:
        if item.result.effect_for({SITUATION: situation}) in (None, "issues"):
            yield [document for document in own if _is_always_asked(document, situation)]


def _list_situations(item: ServiceItem) -> list[str | None]:
    return [situation["code"] for situation in item.description.get("situations", ())]


def _is_always_asked(document: Document, situation: str | None) -> bool:
    if set(document.asked_if.names) == {SITUATION}:
        return document.asked_if.is_met({SITUATION: situation})
    return not document.depends_on_answers
