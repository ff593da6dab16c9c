"""Reads the sheets of a LibreOffice workbook (`.ods`, OpenDocument 1.3, part 3) row by row, as `xlsx_reader` does for
Excel."""

from __future__ import annotations

import re
import zipfile
from collections.abc import Iterator
from typing import Final
from xml.etree.ElementTree import Element, iterparse

from chassis.formats.spreadsheets.cells import NO_VALUE, is_error
from chassis.formats.spreadsheets.marks import Mark, get_marks, join_runs, mark
from chassis.formats.spreadsheets.number_formats import (
    read_format,
    text_of_duration,
    text_of_percentage,
    text_of_shown,
    with_month,
)
from chassis.formats.spreadsheets.xlsx_reader import (
    MAX_COLUMNS,
    Cells,
    Hidden,
    Range,
    Sheet,
    text_of_iso_date,
    with_hidden,
    with_merged,
)

_PART: Final = "content.xml"
NAMED_STYLES: Final = "styles.xml"
TABLE: Final = "{urn:oasis:names:tc:opendocument:xmlns:table:1.0}"
TEXT: Final = "{urn:oasis:names:tc:opendocument:xmlns:text:1.0}"
OFFICE: Final = "{urn:oasis:names:tc:opendocument:xmlns:office:1.0}"
STYLE: Final = "{urn:oasis:names:tc:opendocument:xmlns:style:1.0}"
_DATE: Final = read_format("yyyy-mm-dd")
_CENTURY: Final = 36_500
_MONTH: Final = re.compile(r"[0-9]{4}\D[0-9]{1,2}月?")
_DURATION: Final = re.compile(r"PT([0-9]+)H([0-9]+)M([0-9.]+)S")


def is_one(packed: zipfile.ZipFile) -> bool:
    return _PART in packed.namelist()


def sheets(packed: zipfile.ZipFile) -> Iterator[Sheet]:
    hidden: set[str | None] = set()
    found: list[tuple[str, str | None]] = []
    merged: list[list[Range]] = []
    number = 1
    struck: dict[str, bool] = {}
    if NAMED_STYLES in packed.namelist():
        for event, element in parse_part(packed, NAMED_STYLES):
            if event == "end" and element.tag == f"{STYLE}style":
                _note_style(element, struck)
    knows_marks = True
    for event, element in parse_part(packed):
        if event == "start" and element.tag == f"{TABLE}table":
            found.append((element.get(f"{TABLE}name", ""), element.get(f"{TABLE}style-name")))
            merged.append([])
            number = 1
        elif event == "end" and element.tag == f"{STYLE}style":
            if any(part.get(f"{TABLE}display") == "false" for part in element):
                hidden.add(element.get(f"{STYLE}name"))
            _note_style(element, struck)
            # a style may strike through under a condition, which we do not compute
            knows_marks &= not any(struck.get(part.get(f"{STYLE}apply-style-name", "")) for part in element)
        elif event == "end" and element.tag == f"{TABLE}table-row":
            merged[-1] += _merged_in(element, number)
            number += read_count(element, "number-rows-repeated")
            element.clear()
    for index, (name, style) in enumerate(found):
        sheet = _SheetRows(struck)
        rows = with_hidden(with_merged(sheet.read(packed, index), merged[index]), sheet.hidden)
        yield Sheet(name, None if style in hidden else rows, knows_marks)


def _merged_in(row: Element, number: int) -> Iterator[Range]:
    column = 0
    for cell in row:
        height, width = read_count(cell, "number-rows-spanned"), read_count(cell, "number-columns-spanned")
        if height > 1 or width > 1:
            yield Range(number, column, number + height - 1, column + width - 1)
        column += read_count(cell, "number-columns-repeated")


def read_count(element: Element, name: str) -> int:
    return int(element.get(f"{TABLE}{name}", 1))


class _SheetRows:
    """Reads the rows of one sheet. `struck` says of the styles that decide it whether they strike through."""

    def __init__(self, struck: dict[str, bool]) -> None:
        self.hidden = Hidden()
        self._struck = struck
        self._column_styles: list[str] = []

    def read(self, packed: zipfile.ZipFile, sheet_index: int) -> Iterator[tuple[int, Cells]]:
        index, number = -1, 0
        for event, element in parse_part(packed):
            if event == "start":
                index += element.tag == f"{TABLE}table"
            elif element.tag == f"{TABLE}table-column" and index == sheet_index:
                self._note_columns(element)
            elif element.tag == f"{TABLE}table-row":
                if index == sheet_index:
                    yield from self._repeat_row(element, number)
                    number += read_count(element, "number-rows-repeated")
                element.clear()
            elif element.tag == f"{TABLE}table" and index == sheet_index:
                return

    def _note_columns(self, columns: Element) -> None:
        first = len(self._column_styles)
        count = min(read_count(columns, "number-columns-repeated"), MAX_COLUMNS - first)
        self._column_styles += [columns.get(f"{TABLE}default-cell-style-name", "")] * count
        if _is_hidden(columns):
            self.hidden.columns.update(range(first, first + count))

    def _repeat_row(self, row: Element, before: int) -> Iterator[tuple[int, Cells]]:
        if cells := self._read_cells(row):
            for number in range(before + 1, before + read_count(row, "number-rows-repeated") + 1):
                if _is_hidden(row):
                    self.hidden.rows.add(number)
                yield number, dict(cells)

    def _read_cells(self, row: Element) -> Cells:
        cells, column = Cells(), 0
        for cell in row:
            repeated = read_count(cell, "number-columns-repeated")
            style = cell.get(f"{TABLE}style-name") or row.get(f"{TABLE}default-cell-style-name")
            is_struck = self._struck.get(style or "".join(self._column_styles[column : column + 1]), False)
            if (text := self._read_text(cell, is_struck)).strip():
                cells |= dict.fromkeys(range(column, column + repeated), text)
            column += repeated
        return cells

    def _read_text(self, cell: Element, is_struck: bool) -> str:
        runs: list[tuple[str, bool]] = []
        for line in cell.iterfind(f"{TEXT}p"):
            runs += [("\n", False), (line.text or "", is_struck)]
            for span in line:
                runs.append(("".join(span.itertext()), self._struck.get(span.get(f"{TEXT}style-name", ""), is_struck)))
                runs.append((span.tail or "", is_struck))
        shown = join_runs(runs[1:])
        value = _read_value(cell, str(shown))
        if value is None:
            return shown
        return mark(value, Mark.STRUCK) if Mark.STRUCK in get_marks(shown) else value


def _is_hidden(element: Element) -> bool:
    return element.get(f"{TABLE}visibility", "visible") != "visible"


def _read_value(cell: Element, shown: str) -> str | None:
    """Return the text of a number, a date or a time, or None if the cell has none of them."""
    if cell.get(f"{TABLE}formula"):
        # a formula that has failed may be saved with the number 0
        if is_error(shown):
            return None
        if not len(cell) and not cell.get(f"{OFFICE}value-type"):
            return NO_VALUE
    if number := cell.get(f"{OFFICE}value"):
        is_percentage = cell.get(f"{OFFICE}value-type") == "percentage"
        return text_of_percentage(float(number)) if is_percentage else text_of_shown(float(number), shown)
    if day := cell.get(f"{OFFICE}date-value"):
        return with_month(text_of_iso_date(day)) if _MONTH.fullmatch(shown) else text_of_iso_date(day)
    if found := _DURATION.fullmatch(cell.get(f"{OFFICE}time-value", "")):
        days = (int(found[1]) * 3600 + int(found[2]) * 60 + float(found[3])) / 86_400
        # a format that shows only the time of a date makes a duration of more than a century of it
        return _DATE(days) if days > _CENTURY else text_of_duration(days * 86_400)
    return None


def _note_style(style: Element, struck: dict[str, bool]) -> None:
    """Note whether a style strikes through, if it or its parent says so."""
    name = style.get(f"{STYLE}name", "")
    if (parent := style.get(f"{STYLE}parent-style-name", "")) in struck:
        struck[name] = struck[parent]
    for part in style:
        if line := part.get(f"{STYLE}text-line-through-style"):
            struck[name] = line != "none"


def parse_part(packed: zipfile.ZipFile, part: str = _PART) -> Iterator[tuple[str, Element]]:
    with packed.open(part) as file:
        yield from iterparse(file, ("start", "end"))  # noqa: S314 as in `xlsx_reader`
