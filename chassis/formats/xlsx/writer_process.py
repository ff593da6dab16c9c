"""Writes an Excel workbook in a subprocess, which `chassis.formats.xlsx.workbooks` starts.

The standard input has JSON lines. An object begins a sheet: it has its `name`, which may be empty, and its `headings`.
Each of the other lines is a list of rows. The workbook goes to the standard output.
"""

from __future__ import annotations

import json
import re
import resource
import shutil
import sys
import tempfile
from collections.abc import Iterable, Sequence
from contextlib import suppress
from pathlib import Path
from typing import IO, Any, Final

import xlsxwriter
from xlsxwriter.format import Format

from chassis.formats.xlsx.cell_types import AMOUNT, COUNT, DAY, LONG, NUMBER, PRECISE_SHARE, QUANTITY, SHARE, TEXT, TIME

_FORMATS: Final[dict[str, dict[str, Any]]] = {
    # marked as text, so that a spreadsheet does not compute a cell that somebody has opened and closed again
    TEXT: {"num_format": "@"},
    LONG: {"num_format": "@", "text_wrap": True},
    COUNT: {"num_format": "#,##0"},
    NUMBER: {"num_format": "#,##0.0"},
    AMOUNT: {"num_format": "#,##0.00####"},
    QUANTITY: {"num_format": "General"},
    SHARE: {"num_format": "0.0%"},
    PRECISE_SHARE: {"num_format": "0.00%"},
    DAY: {"num_format": "yyyy-mm-dd", "align": "left"},
    TIME: {"num_format": "yyyy-mm-dd hh:mm", "align": "left"},
}
_WIDTHS: Final = {AMOUNT: 14, QUANTITY: 12, COUNT: 8, NUMBER: 8, SHARE: 8, PRECISE_SHARE: 8, DAY: 11, TIME: 16}
_MAX_COLUMN_WIDTH: Final = 50
"""The width of the widest column, in digits. A longer text has several lines."""

_MAX_TEXT_LENGTH: Final = 32_767
"""The length of the longest text that Excel reads, in units of UTF-16."""

_FORBIDDEN: Final = re.compile(r"[\x00-\x08\x0b-\x1f\ud800-\udfff\ufffe\uffff]")
"""Matches what XML cannot have, and the first half of the line ends of Windows."""

_MARGIN: Final = 2
_ARROW: Final = 2
"""The width of the arrow beside each heading, which opens the filter."""

_A4: Final = 9
_MAX_MEMORY: Final = 512 * 1024 * 1024
_CPU_SECONDS: Final = 120
"""The most seconds of processor time. 50,000 rows take a tenth of it."""


def write(file: IO[bytes], lines: Iterable[Any], folder: str) -> None:
    """Write the workbook. A cell is a text, a number, `None`, or a list of the name of its format and a number.

    Only one row at a time is in memory; the others are in the `folder`.
    """
    book = xlsxwriter.Workbook(file, {"constant_memory": True, "tmpdir": folder})
    formats = {name: book.add_format(style | {"valign": "top"}) for name, style in _FORMATS.items()}
    bold = book.add_format({"bold": True, "text_wrap": True, "valign": "top", "bottom": 1, "num_format": "@"})
    sheets: list[_Sheet] = []
    for line in lines:
        if isinstance(line, dict):
            sheets.append(_Sheet(book.add_worksheet(line["name"]), formats, line["headings"], bold))
        else:
            for cells in line:
                sheets[-1].add(cells)
    for sheet in sheets:
        sheet.finish()
    book.close()


class _Sheet:
    """A sheet that gets its rows one after the other."""

    def __init__(self, sheet: Any, formats: dict[str, Format], headings: Sequence[str], bold: Format) -> None:
        self._sheet = sheet
        self._formats = formats
        self._last = 0
        allowed = [_allowed(heading) for heading in headings]
        self._widths = [width_of(heading) + _ARROW for heading in allowed]
        for column, heading in enumerate(allowed):
            sheet.write_string(0, column, heading, bold)

    def add(self, cells: Sequence[Any]) -> None:
        self._last += 1
        for column, cell in enumerate(cells):
            if cell is not None:
                self._widths[column] = max(self._widths[column], self._write(column, cell))

    def _write(self, column: int, cell: Any) -> float:
        """Write a cell, and return the width that it needs."""
        if isinstance(cell, str):
            text = _allowed(cell)
            width = width_of(text)
            format_ = self._formats[LONG if width > _MAX_COLUMN_WIDTH or "\n" in text else TEXT]
            self._sheet.write_string(self._last, column, text, format_)
            return width
        kind, number = cell if isinstance(cell, list) else (COUNT if isinstance(cell, int) else NUMBER, cell)
        self._sheet.write_number(self._last, column, number, self._formats[kind])
        return _WIDTHS[kind]

    def finish(self) -> None:
        sheet = self._sheet
        # a sheet without rows is filled in by hand, and Excel would round the ID numbers
        typed = None if self._last else self._formats[TEXT]
        for column, width in enumerate(self._widths):
            sheet.set_column(column, column, min(width, _MAX_COLUMN_WIDTH) + _MARGIN, typed)
        sheet.freeze_panes(1, 0)
        sheet.autofilter(0, 0, self._last, len(self._widths) - 1)
        # otherwise each case number would have a green corner
        sheet.ignore_errors({"number_stored_as_text": "A1:XFD1048576"})
        sheet.set_landscape()
        sheet.set_paper(_A4)
        sheet.set_margins(left=0.4, right=0.4, top=0.5, bottom=0.6)
        sheet.fit_to_pages(1, 0)
        sheet.repeat_rows(0)
        # print the lines between the cells, too
        sheet.hide_gridlines(0)
        sheet.set_footer("&C&P / &N")


def _allowed(text: str) -> str:
    """Return a text without what a workbook cannot have. Of a text that is too long, the end is left out."""
    text = _FORBIDDEN.sub("", text)
    if len(text) * 2 > _MAX_TEXT_LENGTH and len(units := text.encode("utf-16-le")) > _MAX_TEXT_LENGTH * 2:
        return units[: _MAX_TEXT_LENGTH * 2 - 2].decode("utf-16-le", "ignore") + "…"
    return text


def width_of(text: str) -> float:
    """Return the width of a text in digits. Chinese characters are twice as wide, and have three bytes in UTF-8."""
    return (len(text) + len(text.encode())) / 2


def _set_resource_limits() -> None:
    with suppress(ValueError):
        # macOS refuses this limit
        resource.setrlimit(resource.RLIMIT_AS, (_MAX_MEMORY, _MAX_MEMORY))
    resource.setrlimit(resource.RLIMIT_CPU, (_CPU_SECONDS, _CPU_SECONDS))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))


def main() -> None:
    _set_resource_limits()
    # this is inside the folder of the gateway (`chassis.formats.temp_dirs`), and is removed here if the gateway has
    # died
    with tempfile.TemporaryDirectory(prefix="workbook-") as folder:
        path = Path(folder, "made.xlsx")
        with path.open("w+b") as file:
            write(file, map(json.loads, sys.stdin), folder)
            file.seek(0)
            shutil.copyfileobj(file, sys.stdout.buffer)


if __name__ == "__main__":
    main()
