"""Draws the network diagram of the connections between OneHall and external systems, as Mermaid text."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable

from contracts.topology import processes
from deploy.check.network_connections import Way


def draw(ways: Iterable[Way]) -> str:
    """Return the drawing in Markdown. It leaves out internal connections, and connections that all processes have.

    Most processes use the same servers. These processes stand together in a frame, from which one arrow leads to each
    of the servers. Processes with the same connections share one box.
    """
    every = {process.name for process in processes()}
    drawn = [way for way in ways if isinstance(way.place, str) and not every <= way.processes]
    # peers that only one process needs stand at the end, so that no arrow passes behind a box
    drawn.sort(key=lambda way: len(way.processes) == 1)
    usual = [way for way in drawn if len(way.processes & every) > len(every) / 2]
    framed = frozenset.intersection(*(way.processes for way in usual))
    boxes = _boxes(drawn, usual)
    lines = ["flowchart LR", '  subgraph onehall["OneHall"]', '    subgraph most[" "]']
    lines += [f"      {_box(names)}" for names in boxes if names <= framed]
    lines += ["    end", *(f"    {_box(names)}" for names in boxes if not names <= framed), "  end"]
    for number, way in enumerate(drawn):
        place, arrow = f"place{number}", f"-->|{way.ports}|"
        lines.append(f'  {place}["{way.place}"]')
        ends = ["most"] if way in usual else []
        ends += [_id(names) for names in boxes if names <= way.processes and not (way in usual and names <= framed)]
        lines += [f"  {place} {arrow} {end}" if way.leads_in else f"  {end} {arrow} {place}" for end in ends]
    return "\n".join(("```mermaid", *lines, "```"))


def _boxes(drawn: list[Way], usual: list[Way]) -> list[frozenset[str]]:
    """Group the processes that have the same connections, one group for each box. Boxes that connect to the same peers
    are next to each other, so that few arrows cross."""
    same: defaultdict[tuple[int, ...], set[str]] = defaultdict(set)
    for name in sorted(frozenset[str]().union(*(way.processes for way in drawn))):
        same[tuple(number for number, way in enumerate(drawn) if name in way.processes)].add(name)
    own = {places: [number for number in places if drawn[number] not in usual] for places in same}
    return [frozenset(same[places]) for places in sorted(same, key=own.__getitem__)]


def _box(names: frozenset[str]) -> str:
    return f'{_id(names)}["{"<br>".join(sorted(names))}"]'


def _id(names: frozenset[str]) -> str:
    return min(names).replace("-", "_")
