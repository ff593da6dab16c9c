"""Validates a catalogue against all rules that it must meet to be published."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from services.cases.catalogue.document_kinds import Papers, papers_of
from services.cases.catalogue.errors import Fault
from services.cases.catalogue.validation import error_messages, item_rules, joint_items, proofs
from services.cases.catalogue.validation.proofs import ProofGraph


def faults_of(news: Sequence[dict[str, Any]], others: Iterable[dict[str, Any]] = ()) -> list[Fault]:
    """Return every error of a catalogue that consists of new items (`new_versions`) and `others`, which are published
    already.

    First each new item is checked by itself. If all are valid, proofs and joint items are checked across the whole
    catalogue, because a new item may break an old one.
    """
    faults = [fault for each in news for fault in item_rules.faults_of(each)]
    return faults or _faults_together([*news, *others], frozenset(each["code"] for each in news))


def _faults_together(all_items: list[dict[str, Any]], first: frozenset[str]) -> list[Fault]:
    known = papers_of(all_items)
    graph = ProofGraph.of(all_items, known)
    return sorted(
        [
            *_differing(all_items, known),
            *proofs.faults_of(graph, first),
            *joint_items.faults_of(all_items),
            *_never_held(all_items),
        ]
    )


def _never_held(descriptions: Sequence[dict[str, Any]]) -> Iterator[Fault]:
    """Yield an error for each condition that asks for a certificate which no item issues."""
    results = (each.get("result", {}) for each in descriptions)
    given = {result["code"] for result in results if result.get("electronic")}
    for description in descriptions:
        for index, condition in enumerate(description.get("conditions", ())):
            paper = condition.get("holds") or condition.get("lacks")
            if paper and paper not in given:
                yield error_messages.fault(
                    description["code"], f"$.conditions[{index}]", "paper-nobody-holds", paper=paper
                )


def _differing(descriptions: Iterable[dict[str, Any]], papers: Papers) -> Iterator[Fault]:
    """Yield an error if two items describe the same kind of document differently."""
    for description in descriptions:
        for code, paper in description.get("papers", {}).items():
            if paper != papers[code]:
                yield error_messages.fault(description["code"], f"$.papers.{code}", "paper-differs", paper=code)
