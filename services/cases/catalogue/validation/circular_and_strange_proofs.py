"""Finds senseless proofs and cycles among the proofs that items ask for.

Items and kinds of documents are the nodes of a graph. An item needs every required document. For a document, any one of
its accepted kinds is enough. A kind of document can be obtained if somebody outside the catalogue issues it, or if an
item issues it that can itself be obtained.

The obtainable items are the smallest set that follows from these rules. They are found as Horn clauses are solved, in
linear time (Dowling and Gallier, 1984). Every other item is part of a cycle or depends on one.

A plain search for cycles, as in `graphlib`, would also report items whose certificate can be obtained in another way.
"""

from __future__ import annotations

from collections import defaultdict, deque
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Final

from onehall.contracts.questions import Document
from services.cases.catalogue.document_kinds import DocumentKinds
from services.cases.catalogue.errors import ItemError
from services.cases.catalogue.validation import error_messages
from services.cases.catalogue.validation.graph_cycle_search import shortest_cycle

Description = Mapping[str, Any]
Node = tuple[str, str]
ITEM: Final = "item"
DOCUMENT_KIND: Final = "paper"


@dataclass
class ProofGraph:
    items: dict[str, Description]
    document_kinds: DocumentKinds
    issuers: dict[str, list[str]] = field(default_factory=lambda: defaultdict(list))

    @classmethod
    def of(cls, descriptions: Iterable[Description], document_kinds: DocumentKinds) -> ProofGraph:
        graph = cls({each["code"]: each for each in descriptions}, document_kinds)
        for code, item in sorted(graph.items.items()):
            if "result" in item:
                graph.issuers[item["result"]["code"]].append(code)
        return graph

    def is_known(self, document_kind: str) -> bool:
        return document_kind in self.document_kinds or document_kind in self.issuers

    def needs(self, item: Description) -> Iterator[tuple[int, Sequence[str]]]:
        """Yield the required documents that only items of the catalogue can provide, each with the kinds that are
        accepted."""
        for index, document in enumerate(item.get("documents", ())):
            document_kinds = document["proofs"]
            is_free = any(
                document_kind in self.document_kinds or document_kind not in self.issuers
                for document_kind in document_kinds
            )
            if Document.of(document).is_required and not is_free and not _may_be_declared(item, document):
                yield index, document_kinds

    def blocked(self) -> set[str]:
        """Return the items that nobody can ever obtain.

        Unknown kinds of documents count as obtainable, because another check reports them already.
        """
        waiting: dict[str, list[tuple[str, int]]] = defaultdict(list)
        unmet: dict[str, set[int]] = {}
        for code, item in self.items.items():
            needs = list(self.needs(item))
            unmet[code] = {index for index, _ in needs}
            for index, document_kinds in needs:
                for document_kind in document_kinds:
                    waiting[document_kind].append((code, index))
        ready = deque(code for code, documents in unmet.items() if not documents)
        while ready:
            result = self.items[ready.popleft()].get("result")
            for code, index in waiting.pop(result["code"], ()) if result else ():
                if index in unmet[code]:
                    unmet[code].remove(index)
                    if not unmet[code]:
                        ready.append(code)
        return {code for code, documents in unmet.items() if documents}

    def cycles(self) -> Iterator[list[Node]]:
        """Yield the shortest cycle of each strongly connected component of the graph.

        A cycle is a list of items and kinds of documents in turn, without repeating the start.
        """
        blocked = self.blocked()
        if not blocked:
            return
        # networkx is needed only for a broken catalogue, and loading it takes longer than the whole check
        import networkx

        graph = networkx.DiGraph(self._edges(blocked))
        # edges only connect items with kinds of documents, so a single node is never a cycle
        components = (
            sorted(component) for component in networkx.strongly_connected_components(graph) if len(component) > 1
        )
        for component in sorted(components):
            inside = set(component)
            if cycle := shortest_cycle({node: [each for each in graph[node] if each in inside] for node in component}):
                yield cycle

    def _edges(self, blocked: set[str]) -> Iterator[tuple[Node, Node]]:
        asked = set()
        for code in sorted(blocked):
            for _, document_kinds in self.needs(self.items[code]):
                for document_kind in document_kinds:
                    asked.add(document_kind)
                    yield (ITEM, code), (DOCUMENT_KIND, document_kind)
        for document_kind in sorted(asked):
            yield from (
                ((DOCUMENT_KIND, document_kind), (ITEM, code))
                for code in self.issuers[document_kind]
                if code in blocked
            )


def errors_of(graph: ProofGraph, first: frozenset[str] = frozenset()) -> Iterator[ItemError]:
    """Yield every senseless proof, and the shortest cycle of each component.

    The description of a cycle starts with an item of `first` if the cycle has one.
    """
    for item in graph.items.values():
        for index, document in enumerate(item.get("documents", ())):
            yield from _errors_of_document(graph, item, index, document)
    for cycle in graph.cycles():
        yield _circular(graph, cycle, first)


def _may_be_declared(item: Description, document: Description) -> bool:
    """Return whether the applicant may declare the fact instead of proving it with this document.

    Such a document cannot be part of a cycle.
    """
    return bool(document.get("may_be_declared") and item.get("commitment", {}).get("open"))


def _errors_of_document(graph: ProofGraph, item: Description, index: int, document: Description) -> Iterator[ItemError]:
    accepted = document["proofs"]
    for document_kind in accepted:
        if not graph.is_known(document_kind):
            yield _error(item, index, "strange", document_kind, error_messages.localize("nobody-gives"))
    if not all(graph.is_known(document_kind) for document_kind in accepted):
        return
    # holders of a paper licence hand it in to have it changed
    if "effect" in item.get("result", ()) and item["result"]["code"] in accepted and document["source"] == "applicant":
        return
    source, first = document["source"], accepted[0]
    if source == "applicant" and all(_is_held(graph, document_kind) for document_kind in accepted):
        yield _error(item, index, "strange", first, _why_held(graph, first))
    if source == "platform" and not any(_is_held(graph, document_kind) for document_kind in accepted):
        yield _error(item, index, "source", first, error_messages.localize("not-held"))
    if source == "department" and not any(_is_given(graph, document_kind) for document_kind in accepted):
        yield _error(item, index, "source", first, error_messages.localize("no-department"))


def _is_held(graph: ProofGraph, document_kind: str) -> bool:
    if document_kind in graph.document_kinds:
        return bool(graph.document_kinds[document_kind].get("held"))
    return all(graph.items[code]["result"]["electronic"] for code in graph.issuers[document_kind])


def _is_given(graph: ProofGraph, document_kind: str) -> bool:
    return document_kind in graph.issuers or "issuer" in graph.document_kinds[document_kind]


def _why_held(graph: ProofGraph, document_kind: str) -> dict[str, str]:
    if document_kind in graph.document_kinds:
        return error_messages.localize("held")
    code = graph.issuers[document_kind][0]
    return error_messages.localize("issued-here", item=graph.items[code]["name"], code=code)


def _error(item: Description, index: int, key: str, document_kind: str, end: dict[str, str]) -> ItemError:
    path = [
        _item(item),
        _document(item["documents"][index]),
        error_messages.localize("paper", paper=document_kind),
        end,
    ]
    return error_messages.item_error(
        item["code"], f"$.documents[{index}]", key, path=error_messages.localize_path(path), why=end
    )


def _circular(graph: ProofGraph, cycle: list[Node], first: frozenset[str]) -> ItemError:
    codes = [code for kind, code in cycle if kind == ITEM]
    start = cycle.index((ITEM, min(codes, key=lambda code: (code not in first, code))))
    turned = cycle[start:] + cycle[:start]
    path, circle, json_path = [], [], ""
    for (_, code), (_, document_kind) in zip(turned[::2], turned[1::2], strict=True):
        item = graph.items[code]
        index = next(index for index, accepted in graph.needs(item) if document_kind in accepted)
        json_path = json_path or f"$.documents[{index}]"
        path += [_item(item), _document(item["documents"][index])]
        circle.append({"item": item["name"], "document": item["documents"][index]["name"]})
    path.append(_item(graph.items[turned[0][1]]))
    return error_messages.item_error(
        turned[0][1], json_path, "circular", path=error_messages.localize_path(path), circle=circle
    )


def _item(item: Description) -> dict[str, str]:
    return error_messages.localize("item", name=item["name"], code=item["code"])


def _document(document: Description) -> dict[str, str]:
    return error_messages.localize("document", name=document["name"])
