"""Validates a catalogue against all rules that it must meet to be published."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from services.cases.catalogue.document_kinds import DocumentKinds, document_kinds_of
from services.cases.catalogue.errors import ItemError
from services.cases.catalogue.validation import circular_and_strange_proofs, error_messages, item_rules, joint_items
from services.cases.catalogue.validation.circular_and_strange_proofs import ProofGraph


def errors_of(new_versions: Sequence[dict[str, Any]], others: Iterable[dict[str, Any]] = ()) -> list[ItemError]:
    """Return every error of a catalogue that consists of new items (`new_versions`) and `others`, which are published
    already.

    First each new item is checked by itself. If all are valid, proofs and joint items are checked across the whole
    catalogue, because a new item may break an old one.
    """
    valid_parts: set[bytes] = set()
    errors = [error for each in new_versions for error in item_rules.errors_of(each, valid_parts)]
    return errors or errors_across_items(new_versions, others)


def errors_across_items(new_versions: Sequence[dict[str, Any]], others: Iterable[dict[str, Any]]) -> list[ItemError]:
    all_items, first = [*new_versions, *others], frozenset(each["code"] for each in new_versions)
    known = document_kinds_of(all_items)
    graph = ProofGraph.of(all_items, known)
    return sorted(
        [
            *_differing(all_items, known),
            *circular_and_strange_proofs.errors_of(graph, first),
            *joint_items.errors_of(all_items),
            *_never_held(all_items),
        ]
    )


def _never_held(descriptions: Sequence[dict[str, Any]]) -> Iterator[ItemError]:
    """Yield an error for each condition that asks for a certificate which no item issues."""
    results = (each.get("result", {}) for each in descriptions)
    given = {result["code"] for result in results if result.get("electronic")}
    for description in descriptions:
        for index, condition in enumerate(description.get("conditions", ())):
            document_kind = condition.get("holds") or condition.get("lacks")
            if document_kind and document_kind not in given:
                yield error_messages.item_error(
                    description["code"], f"$.conditions[{index}]", "paper-nobody-holds", paper=document_kind
                )


def _differing(descriptions: Iterable[dict[str, Any]], known: DocumentKinds) -> Iterator[ItemError]:
    """Yield an error if two items describe the same kind of document differently."""
    for description in descriptions:
        for code, document_kind in description.get("papers", {}).items():
            if document_kind != known[code]:
                yield error_messages.item_error(description["code"], f"$.papers.{code}", "paper-differs", paper=code)
