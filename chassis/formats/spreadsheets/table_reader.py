"""Reads tables as offices save them: Excel and WPS workbooks, and CSV in any encoding with any separator."""

from __future__ import annotations

import csv
import io
import zipfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from itertools import islice
from typing import Final

from chassis.formats.spreadsheets import ods_reader, xlsx_reader
from chassis.formats.spreadsheets.highlights import Highlights
from chassis.formats.spreadsheets.xlsx_reader import Cells, Sheet
from onehall.contracts.encodings import decode

Row = tuple[int, list[str]]
"""The number of the line or row, counted from 1, and the texts of its cells. Some are a `marks.Cell`."""

SEPARATORS: Final = (",", "\t", ";", "|")
MAX_BYTES: Final = 50_000_000
"""The maximum size of a list's file."""
MAX_UNPACKED_BYTES: Final = 1_000_000_000
_WORKBOOKS: Final = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0")


class BrokenTable(ValueError):
    """The table cannot be read. The arguments are the line (0 for the whole file) and the reason."""


@dataclass(frozen=True, slots=True)
class Table:
    """One possible reading of a file. `is_text` says that the table comes from a text file, not from a workbook.

    In a text file one missing separator moves all cells after it. In a workbook each cell has its column.
    `name` is that of a workbook's sheet. A hidden sheet has no rows. Without `knows_marks`, the workbook's format does
    not tell us what is hidden or struck through, nor how numbers are shown.
    """

    rows: Iterator[Row]
    is_text: bool
    name: str = ""
    is_hidden: bool = False
    knows_marks: bool = True
    highlights: Highlights = field(default_factory=Highlights)
    """Empty until `highlight_readers.workbook` has read them."""


def tables(content: bytes) -> Iterator[Table]:
    """Yield every possible reading of the file: each sheet of a workbook, or the text with each separator.

    A formula without a result is an error such as `#N/A`. Raise `BrokenTable` if the file cannot be read at all.
    """
    if len(content) > MAX_BYTES:
        raise BrokenTable(0, f"the file has more than {MAX_BYTES:,} bytes; split the list")
    if content.startswith(_WORKBOOKS):
        for name, rows, knows_marks in _sheets(content):
            yield Table(_rows(rows or iter(())), False, name, is_hidden=rows is None, knows_marks=knows_marks)
        return
    try:
        text = decode(content)
    except UnicodeDecodeError as error:
        line = content.decode(errors="replace").partition("\ufffd")[0].count("\n") + 1
        raise BrokenTable(line, "the text is damaged, because it is not valid UTF-8; save the list again") from error
    if text.lstrip().startswith("<"):
        # many systems offer a web page as a file with the ending `.xls`
        raise BrokenTable(0, "this is a web page or XML, not a workbook; open it in Excel or WPS, and save it as .xlsx")
    encoded = text.encode()
    yield from (Table(_lines(encoded, separator), is_text=True) for separator in SEPARATORS)


def _lines(encoded: bytes, separator: str) -> Iterator[Row]:
    """Yield the rows with their line numbers. A cell may contain line breaks, so the csv reader counts the lines."""
    # `StringIO` would make a copy with four bytes for each character
    text = io.TextIOWrapper(io.BytesIO(encoded), "utf-8", newline="")
    reader = csv.reader(text, strict=True, delimiter=separator)
    line = 0
    width = 0
    try:
        for cells in reader:
            if reader.line_num > line + 1 and _contains_rows(cells, separator, width):
                raise BrokenTable(
                    line + 1,
                    f'a quotation mark (") here and one in line {reader.line_num} join the rows between them into one'
                    " cell; remove both, or save the list as .xlsx if this is one cell",
                )
            width = len(cells) or width
            yield line + 1, cells
            line = reader.line_num
    except csv.Error as error:
        raise BrokenTable(line + 1, f"this is not valid CSV: {error}") from error


def _contains_rows(cells: list[str], separator: str, width: int) -> bool:
    """Return whether most lines of a row would be rows of `width` cells by themselves. Programs that quote nothing
    cause this when one text begins with a quotation mark, and a later one ends with one."""
    unquoted = separator.join(cell if "\n" in cell or "\r" in cell else "-" for cell in cells)
    widths = [line.count(separator) + 1 for line in unquoted.splitlines() if line.strip()]
    return width > 1 and widths.count(width) > max(1, len(widths) / 2)


def read_ahead(rows: Iterator[Row], count: int) -> tuple[list[Row], Iterator[Row]]:
    """Return the first rows, and the rest. An error among the first is raised by the rest, because the reader may yet
    choose another separator."""
    first: list[Row] = []
    try:
        first.extend(islice(rows, count))
    except BrokenTable as broken:
        return first, _failing(broken)
    return first, rows


def _failing(error: BrokenTable) -> Iterator[Row]:
    yield from ()
    raise error


def _sheets(content: bytes) -> Iterator[Sheet]:
    with _translate_errors():
        if content.startswith(b"PK"):
            packed = zipfile.ZipFile(io.BytesIO(content))
            _require_small(packed)
            if xlsx_reader.is_one(packed):
                yield from xlsx_reader.sheets(packed)
                return
            if ods_reader.is_one(packed):
                yield from ods_reader.sheets(packed)
                return
        # imported here, because the gateway uses this module's types and must not load xlrd or calamine
        from chassis.formats.spreadsheets import other_formats, xls_reader

        yield from xls_reader.sheets(content) or other_formats.sheets(content)


@contextmanager
def _translate_errors() -> Iterator[None]:
    try:
        yield
    except BrokenTable:
        raise
    except xlsx_reader.DAMAGED as error:
        if "limit exceeded" in str(error):
            raise BrokenTable(0, "a cell far away from the list has a text; save the list as .xlsx") from error
        # "Protect Workbook" can encrypt a file with a key that Excel knows, so its owner has never seen a password
        advice = "remove its password or protection, or copy its cells into a new workbook"
        raise BrokenTable(0, f"the workbook cannot be read; {advice}") from error


def _require_small(packed: zipfile.ZipFile) -> None:
    if sum(part.file_size for part in packed.infolist()) > MAX_UNPACKED_BYTES:
        raise BrokenTable(0, f"the workbook is larger than {MAX_UNPACKED_BYTES:,} bytes when it is unpacked")


def _rows(rows: Iterator[tuple[int, Cells]]) -> Iterator[Row]:
    with _translate_errors():
        for number, cells in rows:
            yield number, [cells.get(column, "") for column in range(max(cells) + 1)]
