"""Draws the network diagram of the connections between OneHall and external systems, as Mermaid text."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable

from deploy.check.network_connections import Connection
from onehall.contracts.topology import processes


def draw(connections: Iterable[Connection]) -> str:
    """Return the drawing in Markdown. It leaves out internal connections, and connections that all processes have.

    Most processes use the same servers. These processes stand together in a frame, from which one arrow leads to each
    of the servers. Processes with the same connections share one box.
    """
    every = {process.name for process in processes()}
    drawn = [
        connection
        for connection in connections
        if isinstance(connection.peer, str) and not every <= connection.processes
    ]
    # peers that only one process needs stand at the end, so that no arrow passes behind a box
    drawn.sort(key=lambda connection: len(connection.processes) == 1)
    usual = [connection for connection in drawn if len(connection.processes & every) > len(every) / 2]
    framed = frozenset.intersection(*(connection.processes for connection in usual))
    boxes = _boxes(drawn, usual)
    lines = ["flowchart LR", '  subgraph onehall["OneHall"]', '    subgraph most[" "]']
    lines += [f"      {_box(names)}" for names in boxes if names <= framed]
    lines += ["    end", *(f"    {_box(names)}" for names in boxes if not names <= framed), "  end"]
    for number, connection in enumerate(drawn):
        node, arrow = f"place{number}", f"-->|{connection.ports}|"
        lines.append(f'  {node}["{connection.peer}"]')
        ends = ["most"] if connection in usual else []
        ends += [
            _id(names)
            for names in boxes
            if names <= connection.processes and not (connection in usual and names <= framed)
        ]
        lines += [f"  {node} {arrow} {end}" if connection.is_inbound else f"  {end} {arrow} {node}" for end in ends]
    return "\n".join(("```mermaid", *lines, "```"))


def _boxes(drawn: list[Connection], usual: list[Connection]) -> list[frozenset[str]]:
    """Group the processes that have the same connections, one group for each box. Boxes that connect to the same peers
    are next to each other, so that few arrows cross."""
    same: defaultdict[tuple[int, ...], set[str]] = defaultdict(set)
    for name in sorted(frozenset[str]().union(*(connection.processes for connection in drawn))):
        same[tuple(number for number, connection in enumerate(drawn) if name in connection.processes)].add(name)
    own = {peers: [number for number in peers if drawn[number] not in usual] for peers in same}
    return [frozenset(same[peers]) for peers in sorted(same, key=own.__getitem__)]


def _box(names: frozenset[str]) -> str:
    return f'{_id(names)}["{"<br>".join(sorted(names))}"]'


def _id(names: frozenset[str]) -> str:
    return min(names).replace("-", "_")
