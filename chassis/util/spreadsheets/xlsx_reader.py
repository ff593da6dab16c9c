"""Reads the sheets of a workbook of Excel or WPS (`.xlsx`, ISO/IEC 29500-1), row by row.

A single cell far away from the list can make a sheet as large as a sheet can be. So only cells with a text are kept,
and only one row at a time is in memory.
"""

from __future__ import annotations

import posixpath
import re
import zipfile
import zlib
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from datetime import datetime
from typing import IO, Final, NamedTuple
from xml.etree.ElementTree import Element, ParseError, iterparse

from chassis.util.spreadsheets.marks import Mark, mark
from chassis.util.spreadsheets.number_formats import (
    BUILT_IN,
    Format,
    read_format,
    text_of_moment,
    text_of_number,
)

Cells = dict[int, str]
"""The texts of a row, by the column's number, which begins at 0."""

DAMAGED: Final = (zipfile.BadZipFile, zlib.error, ParseError, LookupError, ValueError, EOFError, RuntimeError)
"""The errors that reading raises if a workbook is damaged or has a password."""

_MAIN_PART: Final = "xl/workbook.xml"
_MERGED = re.compile(rb"<(?:\w+:)?mergeCell\s[^<>]*?ref=[\"']([A-Z]+[0-9]+):([A-Z]+[0-9]+)[\"']")
_MAX_TAG_BYTES: Final = 200
_PIECE: Final = 1 << 20
_ESCAPED = re.compile("_x([0-9A-Fa-f]{4})_")
"""The notation for characters that XML cannot contain, such as the end of a line in Windows (22.4.2.4)."""


class Sheet(NamedTuple):
    """A sheet of a workbook. Each row comes with its number, and rows without any text are left out. A hidden sheet has
    no `rows`."""

    name: str
    rows: Iterator[tuple[int, Cells]] | None
    knows_marks: bool = True


class _Shared(NamedTuple):
    """What the cells of all sheets refer to by an index: texts, and the number format of each style."""

    texts: list[str]
    formats: dict[str, Format]
    shows_errors: bool


@dataclass(frozen=True, slots=True, order=True)
class Range:
    top: int
    left: int
    bottom: int
    right: int


def is_one(packed: zipfile.ZipFile) -> bool:
    """Return whether this ZIP archive is a workbook of Excel or WPS. Other formats are ZIP archives, too."""
    return any(map(_names(_MAIN_PART), packed.namelist()))


def sheets(packed: zipfile.ZipFile, *, shows_errors: bool = False) -> Iterator[Sheet]:
    """Yield each sheet.

    Raise one of `DAMAGED` if the workbook cannot be read.
    """
    parts = {
        each.attrib["Id"]: (each.attrib["Type"].rpartition("/")[2], posixpath.join("/xl", each.attrib["Target"]))
        for each in _elements(packed, "xl/_rels/workbook.xml.rels", "Relationships", "Relationship")
    }
    texts = [
        _text_of(each)
        for kind, part in parts.values()
        if kind == "sharedStrings"
        for each in _elements(packed, part, "sst", "si")
    ]
    styles = next((part for kind, part in parts.values() if kind == "styles"), "")
    formats = _formats(packed, styles) if any(map(_names(styles), packed.namelist())) else {}
    shared = _Shared(texts, formats, shows_errors)
    for sheet in list(_elements(packed, _MAIN_PART, "sheets", "sheet")):
        kind, part = parts[next((value for name, value in sheet.items() if name.endswith("}id")), "")]
        if kind == "worksheet":
            is_visible = sheet.get("state", "visible") == "visible"
            rows = with_merged(_rows(packed, part, shared), _merged_ranges(packed, part)) if is_visible else None
            yield Sheet(sheet.get("name", ""), rows)


def _formats(packed: zipfile.ZipFile, part: str) -> dict[str, Format]:
    settings = list(_elements(packed, _MAIN_PART, "workbook", "workbookPr"))
    is_1904 = any(each.get("date1904") in ("1", "true") for each in settings)
    own = _elements(packed, part, "numFmts", "numFmt")
    codes = BUILT_IN | {int(each.attrib["numFmtId"]): each.get("formatCode", "") for each in own}
    formats = {key: read_format(code, is_1904=is_1904) for key, code in codes.items()}
    used = (int(each.get("numFmtId", 0)) for each in _elements(packed, part, "cellXfs", "xf"))
    return {str(style): formats[key] for style, key in enumerate(used) if key in formats}


def with_merged(rows: Iterator[tuple[int, Cells]], ranges: list[Range]) -> Iterator[tuple[int, Cells]]:
    """Copy the text of a merged range to all its cells, because a workbook saves it only in the first one."""
    ranges = sorted(ranges, reverse=True)
    begun: list[tuple[Range, str]] = []
    last = 0
    for number, cells in rows:
        last = max(last, *cells)
        while ranges and ranges[-1].top <= number:
            merged = ranges.pop()
            begun.append((merged, cells.get(merged.left, "") if merged.top == number else ""))
        # rows without a text are not in `rows`, so a range may have begun and ended since the last row
        begun = [(merged, text) for merged, text in begun if merged.bottom >= number]
        for merged, text in begun:
            # stop at the last column in use, because a title may be merged over all columns that a sheet can have
            first = mark(text, merged_from=merged.top) if merged.bottom > merged.top else text
            cells |= dict.fromkeys(range(merged.left + 1, min(merged.right, last) + 1), mark(first, Mark.FROM_LEFT))
            if merged.left <= last:
                cells[merged.left] = first
        yield number, cells


def _rows(packed: zipfile.ZipFile, part: str, shared: _Shared) -> Iterator[tuple[int, Cells]]:
    number = 0
    for row in _elements(packed, part, "sheetData", "row"):
        number = int(row.get("r", number + 1))
        cells, column = {}, -1
        for cell in row:
            column = _coordinates(cell.attrib["r"])[1] if "r" in cell.attrib else column + 1
            # most cells of a formatted sheet have no text
            if len(cell) and (text := _text_of_cell(cell, shared)).strip():
                cells[column] = text
        if cells:
            yield number, cells


def _text_of_cell(cell: Element, shared: _Shared) -> str:
    kind, value = cell.get("t", "n"), None
    for part in cell:
        if part.tag.endswith("}is"):
            return _text_of(part)
        if part.tag.endswith("}v"):
            value = part.text
    if value is None or kind == "e":
        # programs that write a formula without computing it give it no value. An empty result has the kind `str`
        has_failed = kind == "e" or (kind == "n" and any(part.tag.endswith("}f") for part in cell))
        return value or "#N/A" if shared.shows_errors and has_failed else ""
    if kind == "s":
        return shared.texts[int(value)]
    if kind == "n":
        return shared.formats.get(cell.get("s", "0"), text_of_number)(float(value))
    return text_of_iso_date(value) if kind == "d" else _unescaped(value)


def text_of_iso_date(value: str) -> str:
    """Return a date that a workbook has as a text, in the same notation as those that it has as numbers."""
    try:
        return text_of_moment(datetime.fromisoformat(value).replace(tzinfo=None))
    except ValueError:
        return value


def _text_of(element: Element) -> str:
    """Return the text of a cell. It may consist of parts with different fonts. Phonetic hints (`rPh`) are left out."""
    runs = [element, *(part for part in element if part.tag.endswith("}r"))]
    return _unescaped("".join(part.text or "" for run in runs for part in run if part.tag.endswith("}t")))


def _unescaped(text: str) -> str:
    return _ESCAPED.sub(lambda found: chr(int(found[1], 16)), text)


def _coordinates(written: str) -> tuple[int, int]:
    """Return the row and column of a cell from its name, such as `AB12`."""
    letters = written.rstrip("0123456789")
    column = 0
    for letter in letters:
        column = column * 26 + ord(letter) - ord("A") + 1
    return int(written[len(letters) :]), column - 1


def _merged_ranges(packed: zipfile.ZipFile, part: str) -> list[Range]:
    """Return all merged ranges of a sheet.

    They are read before the rows, because the first row needs them already, although the file lists them after the
    rows.
    """
    found, before = set(), b""
    with _open(packed, part) as file:
        while piece := file.read(_PIECE):
            for first, last in _MERGED.findall(before + piece):
                found.add(Range(*_coordinates(first.decode()), *_coordinates(last.decode())))
            before = piece[-_MAX_TAG_BYTES:]
    return list(found)


def _names(part: str) -> Callable[[str], bool]:
    r"""Return a function that says whether a name in the archive means `part`. Some programs write
    `xl\Workbook.xml`."""
    normalized = posixpath.normpath(part).strip("/").casefold()
    return lambda name: name.replace("\\", "/").casefold() == normalized


def _open(packed: zipfile.ZipFile, part: str) -> IO[bytes]:
    name = next(filter(_names(part), packed.namelist()), None)
    if name is None:
        raise KeyError(part)
    return packed.open(name)


def _elements(packed: zipfile.ZipFile, part: str, parent: str, kind: str) -> Iterator[Element]:
    """Yield the children of the one element `parent`. Each child is removed from memory afterwards."""
    container: Element | None = None
    with _open(packed, part) as file:
        # the parser itself refuses entities that would expand without limit
        for event, element in iterparse(file, ("start", "end")):  # noqa: S314
            if event == "start":
                if container is None and element.tag.endswith("}" + parent):
                    container = element
            elif element is container:
                return
            elif container is not None and element.tag.endswith("}" + kind):
                yield element
                container.clear()
