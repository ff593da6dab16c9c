"""Finds the shortest cycle of a directed graph."""

from __future__ import annotations

from collections import deque
from collections.abc import Hashable, Mapping, Sequence
from typing import Final

MAX_VISITS: Final = 500_000
"""The largest number of edges that the search visits. After that, the shortest cycle found so far is returned."""


def shortest_cycle[N: Hashable](graph: Mapping[N, Sequence[N]]) -> list[N]:
    """Return the nodes of the shortest cycle in order, without repeating the first; empty if there is no cycle.

    The search finds the shortest path from each node back to itself, then removes the node and everything that is no
    longer on a cycle. So one long ring needs one search, not one for each of its nodes.
    """
    core = _Core(graph)
    best: list[N] = []
    for start in graph:
        if start not in core.after or (best and core.visits > MAX_VISITS):
            continue
        found = core.cycle_through(start, len(best) - 1 if best else len(graph))
        best = found or best
        core.remove(start)
    return best


class _Core[N: Hashable]:
    """The part of a graph that may contain cycles: every node has a predecessor and a successor."""

    def __init__(self, graph: Mapping[N, Sequence[N]]) -> None:
        self.after = {node: dict.fromkeys(following) for node, following in graph.items()}
        self.before: dict[N, dict[N, None]] = {node: {} for node in graph}
        self.visits = 0
        for node, following in self.after.items():
            for each in following:
                self.before[each][node] = None
        for node in list(graph):
            if node in self.after and not (self.after[node] and self.before[node]):
                self.remove(node)

    def remove(self, node: N) -> None:
        """Remove a node, and then every node that has no predecessor or no successor left."""
        loose = [node]
        while loose:
            gone = loose.pop()
            if gone not in self.after:
                continue
            for following in self.after.pop(gone):
                if following != gone:
                    self.before[following].pop(gone, None)
                    loose += [] if self.before[following] else [following]
            for earlier in self.before.pop(gone):
                if earlier != gone:
                    self.after[earlier].pop(gone, None)
                    loose += [] if self.after[earlier] else [earlier]

    def cycle_through(self, start: N, max_length: int) -> list[N]:
        """Return the shortest path of at most `max_length` steps from a node back to itself, or an empty list."""
        came_from: dict[N, N] = {}
        queue = deque([(start, 0)])
        while queue:
            node, steps = queue.popleft()
            if steps >= max_length:
                break
            for following in self.after[node]:
                self.visits += 1
                if following == start:
                    return _path(came_from, start, node)
                if following not in came_from:
                    came_from[following] = node
                    queue.append((following, steps + 1))
        return []


def _path[N: Hashable](came_from: Mapping[N, N], start: N, end: N) -> list[N]:
    path = [end]
    while path[-1] != start:
        path.append(came_from[path[-1]])
    return path[::-1]
