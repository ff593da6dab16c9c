"""Reads `.xlsb`, and an `.xls` that xlrd refuses. calamine has no number formats or errors, and no marks but merges."""

from __future__ import annotations

import io
from collections.abc import Iterator
from datetime import datetime

from python_calamine import CalamineError, CalamineSheet, CalamineWorkbook, SheetVisibleEnum, ZipError

from chassis.formats.spreadsheets.number_formats import text_of_moment, text_of_number
from chassis.formats.spreadsheets.xlsx_reader import Cells, Range, Sheet, with_merged


def sheets(content: bytes) -> Iterator[Sheet]:
    """Raise `ValueError` if the workbook cannot be read."""
    try:
        book = CalamineWorkbook.from_filelike(io.BytesIO(content))
        for sheet in book.sheets_metadata:
            is_visible = sheet.visible == SheetVisibleEnum.Visible
            yield Sheet(
                sheet.name,
                _rows(book.get_sheet_by_name(sheet.name, load_merged_cells=True)) if is_visible else None,
                knows_marks=False,
            )
    except (CalamineError, ZipError) as error:
        raise ValueError(str(error)) from error


def _rows(sheet: CalamineSheet) -> Iterator[tuple[int, Cells]]:
    merged = [
        Range(top + 1, left, bottom + 1, right) for (top, left), (bottom, right) in sheet.merged_cell_ranges or ()
    ]
    rows = enumerate(sheet.to_python(skip_empty_area=False), 1)
    texts = ((number, {column: _text(cell) for column, cell in enumerate(row) if cell != ""}) for number, row in rows)
    return with_merged((row for row in texts if row[1]), merged)


def _text(cell: object) -> str:
    if isinstance(cell, datetime):
        return text_of_moment(cell)
    return text_of_number(cell) if isinstance(cell, float) else str(cell)
