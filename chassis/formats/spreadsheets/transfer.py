"""Writes tables as JSON values and reads them back with their marks, so that a sandbox can decode the workbook."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from chassis.formats.spreadsheets.highlights import CellColours, Comment, Drawing, Highlights
from chassis.formats.spreadsheets.marks import Cell, Mark, mark
from chassis.formats.spreadsheets.table_reader import Row, Table


def dump_table(table: Table, rows: Iterable[Row]) -> dict[str, Any]:
    """`rows` are those of the table that are kept."""
    return {
        "rows": [(line, list(map(_dump_cell, cells))) for line, cells in rows],
        "is_text": table.is_text,
        "name": table.name,
        "is_hidden": table.is_hidden,
        "knows_marks": table.knows_marks,
        "comments": table.highlights.comments,
        "colours": list(table.highlights.lines_by_colours.items()),
        "has_conditional_formats": table.highlights.has_conditional_formats,
        "drawings": table.highlights.drawings,
        "has_unreadable_highlights": table.highlights.is_unreadable,
    }


def load_table(dumped: dict[str, Any]) -> Table:
    rows = ((line, list(map(_load_cell, cells))) for line, cells in dumped["rows"])
    return Table(
        rows, dumped["is_text"], dumped["name"], dumped["is_hidden"], dumped["knows_marks"], _load_highlights(dumped)
    )


def _load_highlights(dumped: dict[str, Any]) -> Highlights:
    """A stored upload of guides may lack some of these keys."""
    highlights = Highlights([Comment(*comment) for comment in dumped.get("comments", ())])
    highlights.has_conditional_formats = dumped.get("has_conditional_formats", False)
    highlights.drawings = [Drawing(*drawing) for drawing in dumped.get("drawings", ())]
    highlights.is_unreadable = dumped.get("has_unreadable_highlights", False)
    for cells, lines in dumped.get("colours", ()):
        colours = tuple(CellColours(tuple(fill), tuple(text)) for fill, text in cells)
        highlights.lines_by_colours[colours] = lines
    return highlights


def _dump_cell(cell: str) -> str | tuple[str, int, str, int]:
    return (cell, cell.marks, cell.shown, cell.merged_from) if isinstance(cell, Cell) else cell


def _load_cell(dumped: str | list[Any]) -> str:
    if isinstance(dumped, str):
        return dumped
    text, marks, shown, merged_from = dumped
    return mark(text, Mark(marks), shown=shown, merged_from=merged_from)
