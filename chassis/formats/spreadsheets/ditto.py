"""Reads 同上 and 〃 as the cell above."""

from __future__ import annotations

import re
from typing import Final

from chassis.formats.spreadsheets.marks import Cell, Mark, get_marks, get_shown, mark

_DITTO: Final = re.compile(r"\s*[(（]?(?:同\s*[上前]|〃)[)）。]?\s*")


class Ditto:
    """Hidden rows count as rows above, because the filter was set after 同上 was written."""

    def __init__(self) -> None:
        self._above: list[str] = []

    def resolve(self, cells: list[str]) -> list[str]:
        text = "".join(cells)
        if "同" not in text and "〃" not in text:
            return cells
        return [self._repeat(at, cell) if _DITTO.fullmatch(cell) else cell for at, cell in enumerate(cells)]

    def remember(self, cells: list[str], *, is_continuation: bool) -> None:
        """The empty cells of a row that continues the one above do not hide that row's cells."""
        if not is_continuation:
            self._above = cells
            return
        self._above = self._above + [""] * (len(cells) - len(self._above))
        for at, cell in enumerate(cells):
            if cell.strip():
                self._above[at] = cell

    def _repeat(self, at: int, cell: str) -> str:
        above = self._above[at] if at < len(self._above) else ""
        if not isinstance(above, Cell) and not isinstance(cell, Cell):
            return above
        # a correction belongs to the text, and all other marks to the place
        return mark(str(above), get_marks(cell) | (get_marks(above) & Mark.PARTLY_STRUCK), shown=get_shown(above))
