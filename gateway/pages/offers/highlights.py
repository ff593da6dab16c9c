"""Lists a sheet's comments, drawings and colours like its unread cells, because offices stop payments with them."""

from __future__ import annotations

import colorsys
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from typing import Final, NamedTuple

from chassis.domain.responses.offers import RowColour
from chassis.formats.spreadsheets.column_choice import name_column
from chassis.formats.spreadsheets.highlights import CellColours, Drawing
from chassis.formats.spreadsheets.marks import Mark, get_marks, get_merged_from
from chassis.formats.spreadsheets.sheet_reader import SheetReader, SheetRow
from gateway.pages.offers.unread_cells import UnreadColumn, Value, show_cell

_HUES: Final = {15: "red", 46: "orange", 70: "yellow", 170: "green", 255: "blue", 330: "purple", 360: "red"}
"""The names of colours, by the angle on the colour wheel at which they end."""
_MIN_SATURATION: Final = 0.05


class _Coloured(NamedTuple):
    """The fill or the text of one cell in a row."""

    part: str
    column: int
    colours: tuple[str, ...]


def list_highlights(sheet: SheetReader, rows: Sequence[SheetRow]) -> Iterator[UnreadColumn]:
    yield from _list_comments(sheet, rows)
    yield _list_colours(sheet, rows)
    if sheet.table.highlights.has_conditional_formats:
        yield UnreadColumn("", "", [Value("", None, [])], "conditional-formats")
    yield from _list_drawings(sheet.table.highlights.drawings)
    if sheet.table.highlights.is_unreadable:
        yield UnreadColumn("", "", [Value("", None, [])], "unreadable")


def _list_drawings(drawings: Iterable[Drawing]) -> Iterator[UnreadColumn]:
    """A text box has no tick that leaves out a row, because the row at its top edge need not be the one it means."""
    lines_by_text: dict[str, set[int]] = {}
    for drawing in drawings:
        lines = lines_by_text.setdefault(show_cell(drawing.text), set())
        if drawing.line:
            lines.add(drawing.line)
    values = [Value(text, None, sorted(lines)) for text, lines in lines_by_text.items()]
    pictures = [value for value in values if not value.text]
    text_boxes = [value for value in values if value.text]
    if pictures:
        yield UnreadColumn("", "", pictures, "pictures")
    yield UnreadColumn("", "", sorted(text_boxes, key=lambda value: not value.is_urgent), "text-boxes")


def _list_comments(sheet: SheetReader, rows: Sequence[SheetRow]) -> Iterator[UnreadColumn]:
    by_column: dict[int, dict[int, str]] = defaultdict(dict)
    for comment in sheet.table.highlights.comments:
        by_column[comment.column][comment.line] = show_cell(comment.text)
    by_line = {row.line: row for row in rows}
    elsewhere = []
    for column, texts in sorted(by_column.items()):
        name = name_column(sheet.headings, column)
        lines = defaultdict(list)
        for line, text in sorted(texts.items()):
            if line in by_line:
                lines[text].append(line)
            else:
                elsewhere.append(Value(f"{name['letter']}{line}: {text}", None, [line]))
            # a household's merged cell speaks for all its members
            below = line + 1
            while below in by_line and _find_first_line(by_line[below], column) == line:
                lines[text].append(below)
                below += 1
        values = [Value(text, None, numbers) for text, numbers in lines.items()]
        values.sort(key=lambda value: not value.is_urgent)
        yield UnreadColumn(name["letter"], show_cell(name["heading"]), values, "comments")
    yield UnreadColumn("", "", elsewhere, "other-comments")


def _find_first_line(row: SheetRow, column: int) -> int:
    """A merged range has its comment and its colours in its first line."""
    return get_merged_from(_get_cell(row, column)) or row.line


def _get_cell(row: SheetRow, column: int) -> str:
    return row.cells[column] if column < len(row.cells) else ""


def _list_colours(sheet: SheetReader, rows: Sequence[SheetRow]) -> UnreadColumn:
    """A colour that a column has in every row is decoration. Rows without a colour are listed too, because the
    coloured ones may be those to pay."""
    groups = _group_by_colours(sheet, rows)
    variants = defaultdict(set)
    for cells in groups:
        for cell in cells:
            variants[cell.part, cell.column].add(cell.colours)
    differing = {key for key, colours in variants.items() if len(colours) > 1}
    if not differing:
        return UnreadColumn("", "", [])
    lines = defaultdict(list)
    for cells, numbers in groups.items():
        marked = tuple(cell for cell in cells if cell.colours and (cell.part, cell.column) in differing)
        lines[marked].extend(numbers)
    values = [_describe(sheet, cells, sorted(numbers)) for cells, numbers in lines.items()]
    values.sort(key=lambda value: (not value.colours, len(value.lines)))
    return UnreadColumn(_name_columns(sheet, {column for _, column in differing}), "", values, "colours")


def _group_by_colours(sheet: SheetReader, rows: Sequence[SheetRow]) -> dict[tuple[_Coloured, ...], list[int]]:
    by_line: dict[int, tuple[CellColours, ...]] = {}
    for pattern, lines in sheet.table.highlights.lines_by_colours.items():
        by_line.update(dict.fromkeys(lines, pattern))
    groups: dict[tuple[_Coloured, ...], list[int]] = defaultdict(list)
    if not by_line:
        return groups
    # most lists are coloured only in their headings
    if len({by_line[row.line] for row in rows}) == 1:
        return groups
    for row in rows:
        cells = []
        for column in range(len(by_line[row.line])):
            text = _get_cell(row, column)
            if Mark.FROM_LEFT in get_marks(text):
                continue
            colours = by_line.get(_find_first_line(row, column), by_line[row.line])[column]
            cells.append(_Coloured("fill", column, colours.fill))
            if text:
                cells.append(_Coloured("text", column, colours.text))
        groups[tuple(cells)].append(row.line)
    return groups


def _describe(sheet: SheetReader, cells: Iterable[_Coloured], lines: list[int]) -> Value:
    columns = defaultdict(list)
    for cell in cells:
        for rgb in cell.colours:
            columns[cell.part, rgb].append(cell.column)
    colours = []
    for (part, rgb), indexes in columns.items():
        colours.append(RowColour(part=part, name=_name_colour(rgb), columns=_name_columns(sheet, indexes)))
    # the codes tell two shades of one name apart
    return Value(" ".join(f"#{rgb}" for _, rgb in columns), None, lines, colours)


def _name_colour(rgb: str) -> str:
    hue, saturation, _ = colorsys.rgb_to_hsv(*bytes.fromhex(rgb))
    if saturation < _MIN_SATURATION:
        return {"000000": "black", "FFFFFF": "white"}.get(rgb, "grey")
    return next(name for end, name in _HUES.items() if hue * 360 <= end)


def _name_columns(sheet: SheetReader, columns: Iterable[int]) -> str:
    indexes = sorted(columns)
    letters = [name_column(sheet.headings, index)["letter"] for index in indexes]
    if len(indexes) > 1 and indexes[-1] - indexes[0] == len(indexes) - 1:
        return f"{letters[0]}–{letters[-1]}"
    return ", ".join(letters)
