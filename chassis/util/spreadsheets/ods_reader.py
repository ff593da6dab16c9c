"""Reads the sheets of a LibreOffice workbook (`.ods`, OpenDocument 1.3, part 3) row by row, as `xlsx_reader` does for
Excel."""

from __future__ import annotations

import re
import zipfile
from collections.abc import Iterator
from typing import Final
from xml.etree.ElementTree import Element, iterparse

from chassis.util.spreadsheets.number_formats import (
    read_format,
    text_of_duration,
    text_of_percentage,
    with_zeros,
)
from chassis.util.spreadsheets.xlsx_reader import Cells, Range, Sheet, text_of_iso_date, with_merged

_PART: Final = "content.xml"
_TABLE: Final = "{urn:oasis:names:tc:opendocument:xmlns:table:1.0}"
_TEXT: Final = "{urn:oasis:names:tc:opendocument:xmlns:text:1.0}"
_OFFICE: Final = "{urn:oasis:names:tc:opendocument:xmlns:office:1.0}"
_STYLE: Final = "{urn:oasis:names:tc:opendocument:xmlns:style:1.0}"
_DATE: Final = read_format("yyyy-mm-dd")
_CENTURY: Final = 36_500
_DURATION: Final = re.compile(r"PT([0-9]+)H([0-9]+)M([0-9.]+)S")


def is_one(packed: zipfile.ZipFile) -> bool:
    return _PART in packed.namelist()


def sheets(packed: zipfile.ZipFile) -> Iterator[Sheet]:
    hidden: set[str | None] = set()
    found: list[tuple[str, str | None]] = []
    merged: list[list[Range]] = []
    number = 1
    for event, element in _parse(packed):
        if event == "start" and element.tag == f"{_TABLE}table":
            found.append((element.get(f"{_TABLE}name", ""), element.get(f"{_TABLE}style-name")))
            merged.append([])
            number = 1
        elif event == "end" and element.tag == f"{_STYLE}style":
            if any(part.get(f"{_TABLE}display") == "false" for part in element):
                hidden.add(element.get(f"{_STYLE}name"))
        elif event == "end" and element.tag == f"{_TABLE}table-row":
            merged[-1] += _merged_in(element, number)
            number += _count(element, "number-rows-repeated")
            element.clear()
    for index, (name, style) in enumerate(found):
        yield Sheet(name, None if style in hidden else with_merged(_rows(packed, index), merged[index]))


def _merged_in(row: Element, number: int) -> Iterator[Range]:
    column = 0
    for cell in row:
        height, width = _count(cell, "number-rows-spanned"), _count(cell, "number-columns-spanned")
        if height > 1 or width > 1:
            yield Range(number, column, number + height - 1, column + width - 1)
        column += _count(cell, "number-columns-repeated")


def _count(element: Element, name: str) -> int:
    return int(element.get(f"{_TABLE}{name}", 1))


def _rows(packed: zipfile.ZipFile, sheet_index: int) -> Iterator[tuple[int, Cells]]:
    index, number = -1, 0
    for event, element in _parse(packed):
        if event == "start":
            index += element.tag == f"{_TABLE}table"
        elif element.tag == f"{_TABLE}table-row":
            if index == sheet_index:
                repeated = _count(element, "number-rows-repeated")
                if cells := _cells(element):
                    yield from ((number + each, cells) for each in range(1, repeated + 1))
                number += repeated
            element.clear()
        elif element.tag == f"{_TABLE}table" and index == sheet_index:
            return


def _cells(row: Element) -> Cells:
    cells, column = Cells(), 0
    for cell in row:
        repeated = _count(cell, "number-columns-repeated")
        if (text := _text_of(cell)).strip():
            cells |= dict.fromkeys(range(column, column + repeated), text)
        column += repeated
    return cells


def _text_of(cell: Element) -> str:
    shown = "\n".join("".join(line.itertext()) for line in cell if line.tag == f"{_TEXT}p")
    if number := cell.get(f"{_OFFICE}value"):
        is_percentage = cell.get(f"{_OFFICE}value-type") == "percentage"
        return text_of_percentage(float(number)) if is_percentage else with_zeros(float(number), shown)
    if day := cell.get(f"{_OFFICE}date-value"):
        return text_of_iso_date(day)
    if found := _DURATION.fullmatch(cell.get(f"{_OFFICE}time-value", "")):
        days = (int(found[1]) * 3600 + int(found[2]) * 60 + float(found[3])) / 86_400
        # a format that shows only the time of a date makes a duration of more than a century of it
        return _DATE(days) if days > _CENTURY else text_of_duration(days * 86_400)
    return shown


def _parse(packed: zipfile.ZipFile) -> Iterator[tuple[str, Element]]:
    with packed.open(_PART) as file:
        yield from iterparse(file, ("start", "end"))  # noqa: S314 as in `workbooks`
