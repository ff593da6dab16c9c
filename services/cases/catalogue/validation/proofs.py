"""Finds senseless proofs and cycles among the proofs that items ask for (docs/develop/reasons/service-items.md).

Items and kinds of documents are the nodes of a graph. An item needs every required document. For a document, any one of
its accepted kinds is enough. A kind of document can be obtained if somebody outside the catalogue issues it, or if an
item issues it that can itself be obtained.

The obtainable items are the smallest set that follows from these rules. They are found as Horn clauses are solved, in
linear time (Dowling and Gallier, 1984). Every other item is part of a cycle or depends on one.
"""

from __future__ import annotations

from collections import defaultdict, deque
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Final

from services.cases.catalogue.document_kinds import Papers
from services.cases.catalogue.errors import Fault
from services.cases.catalogue.validation import error_messages
from services.cases.catalogue.validation.cycles import shortest_cycle

Description = Mapping[str, Any]
Node = tuple[str, str]
ITEM: Final = "item"
PAPER: Final = "paper"


@dataclass
class ProofGraph:
    items: dict[str, Description]
    papers: Papers
    issuers: dict[str, list[str]] = field(default_factory=lambda: defaultdict(list))

    @classmethod
    def of(cls, descriptions: Iterable[Description], papers: Papers) -> ProofGraph:
        graph = cls({each["code"]: each for each in descriptions}, papers)
        for code, item in sorted(graph.items.items()):
            if "result" in item:
                graph.issuers[item["result"]["code"]].append(code)
        return graph

    def is_known(self, paper: str) -> bool:
        return paper in self.papers or paper in self.issuers

    def needs(self, item: Description) -> Iterator[tuple[int, Sequence[str]]]:
        """Yield the required documents that only items of the catalogue can provide, each with the kinds that are
        accepted."""
        for index, document in enumerate(item.get("documents", ())):
            papers = document["proofs"]
            is_free = any(paper in self.papers or paper not in self.issuers for paper in papers)
            if document["required"] and not is_free and not _may_be_declared(item, document):
                yield index, papers

    def blocked(self) -> set[str]:
        """Return the items that nobody can ever obtain.

        Unknown kinds of documents count as obtainable, because another check reports them already.
        """
        waiting: dict[str, list[tuple[str, int]]] = defaultdict(list)
        unmet: dict[str, set[int]] = {}
        for code, item in self.items.items():
            needs = list(self.needs(item))
            unmet[code] = {index for index, _ in needs}
            for index, papers in needs:
                for paper in papers:
                    waiting[paper].append((code, index))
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
            for _, papers in self.needs(self.items[code]):
                for paper in papers:
                    asked.add(paper)
                    yield (ITEM, code), (PAPER, paper)
        for paper in sorted(asked):
            yield from (((PAPER, paper), (ITEM, code)) for code in self.issuers[paper] if code in blocked)


def faults_of(graph: ProofGraph, first: frozenset[str] = frozenset()) -> Iterator[Fault]:
    """Yield every senseless proof, and the shortest cycle of each component.

    The description of a cycle starts with an item of `first` if the cycle has one.
    """
    for item in graph.items.values():
        for index, document in enumerate(item.get("documents", ())):
            yield from _faults_of_document(graph, item, index, document)
    for cycle in graph.cycles():
        yield _circular(graph, cycle, first)


def _may_be_declared(item: Description, document: Description) -> bool:
    """Return whether the applicant may declare the fact instead of proving it with this document.

    Such a document cannot be part of a cycle.
    """
    return bool(document.get("may_be_declared") and item.get("commitment", {}).get("open"))


def _faults_of_document(graph: ProofGraph, item: Description, index: int, document: Description) -> Iterator[Fault]:
    papers = document["proofs"]
    for paper in papers:
        if not graph.is_known(paper):
            yield _fault(item, index, "strange", paper, error_messages.say("nobody-gives"))
    if not all(graph.is_known(paper) for paper in papers):
        return
    source, first = document["source"], papers[0]
    if source == "applicant" and all(_is_held(graph, paper) for paper in papers):
        yield _fault(item, index, "strange", first, _why_held(graph, first))
    if source == "platform" and not any(_is_held(graph, paper) for paper in papers):
        yield _fault(item, index, "source", first, error_messages.say("not-held"))
    if source == "department" and not any(_is_given(graph, paper) for paper in papers):
        yield _fault(item, index, "source", first, error_messages.say("no-department"))


def _is_held(graph: ProofGraph, paper: str) -> bool:
    if paper in graph.papers:
        return bool(graph.papers[paper].get("held"))
    return all(graph.items[code]["result"]["electronic"] for code in graph.issuers[paper])


def _is_given(graph: ProofGraph, paper: str) -> bool:
    return paper in graph.issuers or "issuer" in graph.papers[paper]


def _why_held(graph: ProofGraph, paper: str) -> dict[str, str]:
    if paper in graph.papers:
        return error_messages.say("held")
    code = graph.issuers[paper][0]
    return error_messages.say("issued-here", item=graph.items[code]["name"], code=code)


def _fault(item: Description, index: int, key: str, paper: str, end: dict[str, str]) -> Fault:
    path = [_item(item), _document(item["documents"][index]), error_messages.say("paper", paper=paper), end]
    return error_messages.fault(item["code"], f"$.documents[{index}]", key, path=error_messages.say_path(path))


def _circular(graph: ProofGraph, cycle: list[Node], first: frozenset[str]) -> Fault:
    codes = [code for kind, code in cycle if kind == ITEM]
    start = cycle.index((ITEM, min(codes, key=lambda code: (code not in first, code))))
    turned = cycle[start:] + cycle[:start]
    path, place = [], ""
    for (_, code), (_, paper) in zip(turned[::2], turned[1::2], strict=True):
        item = graph.items[code]
        index = next(index for index, papers in graph.needs(item) if paper in papers)
        place = place or f"$.documents[{index}]"
        path += [_item(item), _document(item["documents"][index])]
    path.append(_item(graph.items[turned[0][1]]))
    return error_messages.fault(turned[0][1], place, "circular", path=error_messages.say_path(path))


def _item(item: Description) -> dict[str, str]:
    return error_messages.say("item", name=item["name"], code=item["code"])


def _document(document: Description) -> dict[str, str]:
    return error_messages.say("document", name=document["name"])
