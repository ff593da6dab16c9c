"""Puts the cells of a table on one grid and merges them. In Word, each row has column edges of its own."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import accumulate, pairwise
from typing import Final

from chassis.formats.word.word import Cell, Row

_TOLERANCE: Final = 1.5
"""Edges that are at most so many points apart look like one line."""


@dataclass
class Area:
    """A cell and those that are merged into it. `bottom` and `right` are the first row and column outside it."""

    parts: list[Cell]
    top: int
    bottom: int
    left: int
    right: int


class Grid:
    def __init__(self, rows: Sequence[Row]) -> None:
        self._rows = rows
        self._edges: list[float] = []
        for edge in sorted(edge for row in rows for edge in _list_edges(row)):
            if not self._edges or edge - self._edges[-1] > _TOLERANCE:
                self._edges.append(edge)
        self.widths = [right - left for left, right in pairwise(self._edges)]
        self.areas = self._merge_rows()

    def find_borders(self, area: Area) -> str:
        first = area.parts[0].borders
        last = area.parts[-1].borders
        row = self._rows[area.top]
        table = row.table_borders
        lines = {
            "t": first.get("t", table.get("t" if area.top == 0 else "h")),
            "r": last.get("r", table.get("r" if area.right == self._find_column(_list_edges(row)[-1]) else "v")),
            "b": last.get("b", table.get("b" if area.bottom == len(self._rows) else "h")),
            "l": first.get("l", table.get("l" if area.left == self._find_column(row.left) else "v")),
        }
        return "".join(side for side, has_line in lines.items() if has_line)

    def _merge_rows(self) -> list[Area]:
        areas = []
        lowest: dict[tuple[int, int], Area] = {}
        for index, row in enumerate(self._rows):
            for area in self._place_row(index, row):
                above = lowest.get((area.left, area.right))
                if area.parts[0].joins_above and above and above.bottom == index:
                    above.parts += area.parts
                    above.bottom = area.bottom
                else:
                    lowest[area.left, area.right] = area
                    areas.append(area)
        return areas

    def _place_row(self, index: int, row: Row) -> list[Area]:
        areas: list[Area] = []
        columns = map(self._find_column, _list_edges(row))
        for cell, (left, right) in zip(row.cells, pairwise(columns), strict=True):
            if cell.joins_left and areas:
                areas[-1].parts.append(cell)
                areas[-1].right = right
            elif left < right:
                areas.append(Area([cell], index, index + 1, left, right))
        return areas

    def _find_column(self, edge: float) -> int:
        return bisect_right(self._edges, edge) - 1


def _list_edges(row: Row) -> list[float]:
    return list(accumulate((max(cell.width, 0) for cell in row.cells), initial=row.left))
