"""Reads the binary workbooks of Excel and WPS (`.xls`, `.et`) with xlrd, which has their marks and number formats."""

from __future__ import annotations

import io
import struct
from collections.abc import Iterator
from itertools import pairwise
from typing import Final, NamedTuple

import xlrd

from chassis.formats.spreadsheets.cells import NO_VALUE
from chassis.formats.spreadsheets.marks import Mark, join_runs, mark
from chassis.formats.spreadsheets.number_formats import BUILT_IN, Format, read_format, read_text_unit, with_text_unit
from chassis.formats.spreadsheets.xlsx_reader import SMALLEST, Cells, Hidden, Range, Sheet, with_hidden, with_merged

_TWIPS: Final = 20
_WIDTH_UNITS: Final = 256
_RECORD: Final = struct.Struct("<HH")
_CONDITIONAL_FORMAT: Final = 0x01B1
_CONDITIONAL_FONT: Final = struct.Struct("<6xI70xI16xI")
"""The parts that a conditional format has, its font's style, and the bits of that to ignore ([MS-XLS], CF and DXFN)."""
_HAS_NUMBER_FORMAT, _HAS_FONT, _STRIKEOUT = 1 << 25, 1 << 26, 1 << 7


class _Style(NamedTuple):
    write_number: Format
    text_unit: str
    font: int


def sheets(content: bytes) -> list[Sheet] | None:
    """Return None if xlrd cannot read the file. It is stricter than Excel about what other programs export."""
    try:
        with open_workbook(content) as book:
            reader = _Reader(book)
            return [reader.read_sheet(sheet) for sheet in book.sheets()]
    except Exception:
        # xlrd reports damage by assertions, and by whatever fails next
        return None


def open_workbook(content: bytes) -> xlrd.Book:
    # xlrd logs to the standard output, which carries the results of commands and of the sandbox
    return xlrd.open_workbook(
        file_contents=content, formatting_info=True, ragged_rows=True, on_demand=True, logfile=io.StringIO()
    )


class _Reader:
    def __init__(self, book: xlrd.Book) -> None:
        self._styles = [_read_style(book, style) for style in book.xf_list]
        self._struck_fonts = {at for at, font in enumerate(book.font_list) if font.struck_out}
        self._knows_marks = not any(map(_may_strike, list_conditional_formats(book)))

    def read_sheet(self, sheet: xlrd.sheet.Sheet) -> Sheet:
        if sheet.visibility:
            return Sheet(sheet.name, None)
        hidden = Hidden()
        for at, row in sheet.rowinfo_map.items():
            if row.hidden or (row.height_mismatch and row.height / _TWIPS < SMALLEST["ht"]):
                hidden.rows.add(at + 1)
        for at, column in sheet.colinfo_map.items():
            if column.hidden or column.width / _WIDTH_UNITS < SMALLEST["width"]:
                hidden.columns.add(at)
        merged = [Range(top + 1, left, bottom, right - 1) for top, bottom, left, right in sheet.merged_cells]
        return Sheet(sheet.name, with_hidden(with_merged(self._read_rows(sheet), merged), hidden), self._knows_marks)

    def _read_rows(self, sheet: xlrd.sheet.Sheet) -> Iterator[tuple[int, Cells]]:
        for row in range(sheet.nrows):
            cells = {}
            for column, value in enumerate(sheet.row_values(row)):
                if value != "" and (text := self._read_cell(sheet, row, column, value)).strip():
                    cells[column] = text
            if cells:
                yield row + 1, cells

    def _read_cell(self, sheet: xlrd.sheet.Sheet, row: int, column: int, value: str | float) -> str:
        style = self._styles[sheet.cell_xf_index(row, column)]
        kind = sheet.cell_type(row, column)
        if isinstance(value, str):
            if runs := sheet.rich_text_runlist_map.get((row, column)):
                return self._join(value, [(0, style.font), *runs])
            text = with_text_unit(value, style.text_unit)
        elif kind == xlrd.XL_CELL_ERROR:
            text = xlrd.error_text_from_code.get(value, NO_VALUE)
        elif kind == xlrd.XL_CELL_BOOLEAN:
            text = str(bool(value))
        else:
            text = style.write_number(float(value))
        return mark(text, Mark.STRUCK) if style.font in self._struck_fonts else text

    def _join(self, text: str, runs: list[tuple[int, int]]) -> str:
        """Each run has its font and its start in UTF-16 code units, of which a rare character in a name takes two."""
        encoded = text.encode("utf-16-le")
        parts = []
        for (start, font), (end, _) in pairwise([*runs, (len(encoded), 0)]):
            parts.append((encoded[2 * start : 2 * end].decode("utf-16-le", "replace"), font in self._struck_fonts))
        return join_runs(parts)


def _read_style(book: xlrd.Book, style: xlrd.formatting.XF) -> _Style:
    code = book.format_map[style.format_key].format_str
    if code == xlrd.formatting.std_format_strings.get(style.format_key):
        code = BUILT_IN.get(style.format_key, "")
    return _Style(read_format(code, is_1904=bool(book.datemode)), read_text_unit(code), style.font_index)


def list_conditional_formats(book: xlrd.Book) -> list[bytes]:
    """Return the records of all sheets, which xlrd skips."""
    return [content for record, content in iter_records(book) if record == _CONDITIONAL_FORMAT]


def iter_records(book: xlrd.Book, offset: int = 0) -> Iterator[tuple[int, bytes]]:
    """Yield the type and the content of each record, from this offset in the workbook's stream."""
    stream = book.mem[book.base : book.base + book.stream_len]
    while offset + _RECORD.size <= len(stream):
        record, length = _RECORD.unpack_from(stream, offset)
        offset += _RECORD.size
        yield record, stream[offset : offset + length]
        offset += length


def _may_strike(record: bytes) -> bool:
    if len(record) < _CONDITIONAL_FONT.size:
        return False
    parts, style, ignored = _CONDITIONAL_FONT.unpack_from(record)
    # a number format stands before the font, whose position is then unknown
    return bool(parts & _HAS_FONT and (parts & _HAS_NUMBER_FORMAT or style & ~ignored & _STRIKEOUT))
