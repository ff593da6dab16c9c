"""Reads the comments, drawings and colours of `.xls` and `.et`."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

import xlrd

from chassis.formats.spreadsheets.highlight_readers.xls_drawings import read_drawings
from chassis.formats.spreadsheets.highlights import (
    Area,
    CellColours,
    Comment,
    Highlights,
    format_rgb,
    make_colours,
)
from chassis.formats.spreadsheets.xls_reader import list_conditional_formats, open_workbook

_SOLID: Final = 1
_AUTOMATIC: Final = "000000"


def read_highlights(content: bytes, areas: Mapping[str, Area]) -> dict[str, Highlights]:
    try:
        with open_workbook(content) as book:
            reader = _Reader(book)
            return {name: reader.read_sheet(book.sheet_by_name(name), area) for name, area in areas.items()}
    except Exception as error:
        # xlrd reports damage by assertions, and by whatever fails next
        raise ValueError("xlrd cannot read the workbook") from error


class _Reader:
    def __init__(self, book: xlrd.Book) -> None:
        self._book = book
        self._palette = book.colour_map
        self._fonts = [format_rgb(self._palette.get(font.colour_index)) for font in book.font_list]
        self._styles = [self._read_style(style) for style in book.xf_list]
        self._has_conditional_formats = bool(list_conditional_formats(book))

    def _read_style(self, style: xlrd.formatting.XF) -> CellColours:
        fill = []
        if style.background.fill_pattern:
            fill.append(format_rgb(self._palette.get(style.background.pattern_colour_index)) or _AUTOMATIC)
        if style.background.fill_pattern > _SOLID:
            fill.append(format_rgb(self._palette.get(style.background.background_colour_index)))
        return make_colours(fill, [self._fonts[style.font_index]])

    def read_sheet(self, sheet: xlrd.sheet.Sheet, area: Area) -> Highlights:
        found = Highlights(has_conditional_formats=self._has_conditional_formats)
        found.drawings = read_drawings(self._book, sheet)
        for (row, column), note in sheet.cell_note_map.items():
            found.comments.append(Comment(row + 1, column, note.text))
        for line in sorted(area.lines):
            found.add_row(line, [self._read_cell(sheet, line - 1, column) for column in range(area.width)])
        return found

    def _read_cell(self, sheet: xlrd.sheet.Sheet, row: int, column: int) -> CellColours:
        colours = self._styles[_find_style(sheet, row, column)]
        if runs := sheet.rich_text_runlist_map.get((row, column)):
            fonts = [self._fonts[font] for _, font in runs]
            return make_colours(colours.fill, [*colours.text, *fonts])
        return colours


def _find_style(sheet: xlrd.sheet.Sheet, row: int, column: int) -> int:
    if column < sheet.row_len(row):
        return int(sheet.cell_xf_index(row, column))
    for default in (sheet.rowinfo_map.get(row), sheet.colinfo_map.get(column)):
        if default and default.xf_index >= 0:
            return int(default.xf_index)
    return 0
