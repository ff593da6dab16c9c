"""Reads the sheets of a workbook of Excel or WPS (`.xlsx`, ISO/IEC 29500-1), row by row.

A single cell far away from the list can make a sheet as large as a sheet can be. So only cells with a text are kept,
and only one row at a time is in memory.
"""

from __future__ import annotations

import posixpath
import re
import zipfile
import zlib
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import IO, Final, NamedTuple
from xml.etree.ElementTree import Element, ParseError, iterparse

from chassis.formats.spreadsheets.cells import NO_VALUE, PICTURE, is_picture
from chassis.formats.spreadsheets.marks import Mark, join_runs, mark
from chassis.formats.spreadsheets.number_formats import (
    BUILT_IN,
    Format,
    read_format,
    read_text_unit,
    text_of_moment,
    text_of_number,
    with_text_unit,
)

Cells = dict[int, str]
"""The texts of a row, by the column's number, which begins at 0."""

DAMAGED: Final = (zipfile.BadZipFile, zlib.error, ParseError, LookupError, ValueError, EOFError, RuntimeError)
"""The errors that reading raises if a workbook is damaged or has a password."""

MAIN_PART: Final = "xl/workbook.xml"
_SURVEYED = re.compile(rb"<(?:\w+:)?(mergeCell|col|cfRule)\s([^<>]{0,400})>")
_ATTRIBUTE = re.compile(r"(\w+)=[\"']([^\"']*)")
_MAX_TAG_BYTES: Final = 450
SMALLEST: Final = {"ht": 2, "width": 0.3}
"""The least height in points, and width in characters, at which something can be seen."""
MAX_COLUMNS: Final = 16_384
_PIECE: Final = 1 << 20
_ESCAPED = re.compile("_x([0-9A-Fa-f]{4})_")
"""The notation for characters that XML cannot contain, such as the end of a line in Windows (22.4.2.4)."""


class Sheet(NamedTuple):
    """A sheet of a workbook. Each row comes with its number, and rows without any text are left out. A hidden sheet has
    no `rows`."""

    name: str
    rows: Iterator[tuple[int, Cells]] | None
    knows_marks: bool = True


_Text = str | list[tuple[str, bool | None]]
"""A text, or its parts with whether each is struck through. None leaves that to the cell's font."""


class _Styles(NamedTuple):
    """The number format of each style, the styles that strike through, and the conditional ones that do."""

    formats: dict[str, Format]
    struck: set[str]
    struck_if: set[str]
    text_units: dict[str, str]


class _Shared(NamedTuple):
    """What the cells of all sheets refer to by an index."""

    texts: list[_Text]
    styles: _Styles


@dataclass(frozen=True, slots=True, order=True)
class Range:
    top: int
    left: int
    bottom: int
    right: int


@dataclass(slots=True)
class Hidden:
    """The hidden rows and columns of a sheet. A row is added before it is yielded."""

    rows: set[int] = field(default_factory=set)
    columns: set[int] = field(default_factory=set)


@dataclass(slots=True)
class Survey:
    merged: set[Range] = field(default_factory=set)
    hidden: Hidden = field(default_factory=Hidden)
    conditional_styles: set[str] = field(default_factory=set)
    column_styles: dict[int, str] = field(default_factory=dict)

    def note(self, tag: str, attributes: dict[str, str]) -> None:
        if tag == "cfRule":
            self.conditional_styles.add(attributes.get("dxfId", ""))
        elif tag == "col":
            last = min(int(attributes.get("max", 0)), MAX_COLUMNS)
            columns = range(max(int(attributes.get("min", 0)) - 1, 0), last)
            if "style" in attributes:
                self.column_styles.update(dict.fromkeys(columns, attributes["style"]))
            if _is_hidden(attributes, "width"):
                self.hidden.columns.update(columns)
        elif found := re.fullmatch("([A-Z]+[0-9]+):([A-Z]+[0-9]+)", attributes.get("ref", "")):
            self.merged.add(Range(*parse_reference(found[1]), *parse_reference(found[2])))


def is_one(packed: zipfile.ZipFile) -> bool:
    """Return whether this ZIP archive is a workbook of Excel or WPS. Other formats are ZIP archives, too."""
    return has_part(packed, MAIN_PART)


def has_part(packed: zipfile.ZipFile, part: str) -> bool:
    return any(map(_names(part), packed.namelist()))


def sheets(packed: zipfile.ZipFile) -> Iterator[Sheet]:
    """Yield each sheet.

    Raise one of `DAMAGED` if the workbook cannot be read.
    """
    parts = {
        each.attrib["Id"]: (each.attrib["Type"].rpartition("/")[2], posixpath.join("/xl", each.attrib["Target"]))
        for each in iter_elements(packed, "xl/_rels/workbook.xml.rels", "Relationships", "Relationship")
    }
    texts = [
        _read_text(each)
        for kind, part in parts.values()
        if kind == "sharedStrings"
        for each in iter_elements(packed, part, "sst", "si")
    ]
    styles = next((part for kind, part in parts.values() if kind == "styles"), "")
    has_styles = has_part(packed, styles)
    shared = _Shared(texts, _read_styles(packed, styles) if has_styles else _Styles({}, set(), set(), {}))
    for sheet in list(iter_elements(packed, MAIN_PART, "sheets", "sheet")):
        kind, part = parts[next((value for name, value in sheet.items() if name.endswith("}id")), "")]
        if kind != "worksheet":
            continue
        if sheet.get("state", "visible") != "visible":
            yield Sheet(sheet.get("name", ""), None)
            continue
        survey = survey_sheet(packed, part)
        rows = with_merged(_rows(packed, part, shared, survey.hidden), list(survey.merged))
        # the conditions under which a cell is struck through are formulas, which we do not compute
        knows_marks = survey.conditional_styles.isdisjoint(shared.styles.struck_if)
        yield Sheet(sheet.get("name", ""), with_hidden(rows, survey.hidden), knows_marks)


def _read_styles(packed: zipfile.ZipFile, part: str) -> _Styles:
    settings = list(iter_elements(packed, MAIN_PART, "workbook", "workbookPr"))
    is_1904 = any(each.get("date1904") in ("1", "true") for each in settings)
    own = iter_elements(packed, part, "numFmts", "numFmt")
    codes = BUILT_IN | {int(each.attrib["numFmtId"]): each.get("formatCode", "") for each in own}
    formats = {key: read_format(code, is_1904=is_1904) for key, code in codes.items()}
    text_units = {key: read_text_unit(code) for key, code in codes.items()}
    fonts = {at for at, font in enumerate(iter_elements(packed, part, "fonts", "font")) if _is_struck(font)}
    conditional = enumerate(iter_elements(packed, part, "dxfs", "dxf"))
    styles = _Styles({}, set(), {str(at) for at, style in conditional if _is_struck(style)}, {})
    for at, style in enumerate(iter_elements(packed, part, "cellXfs", "xf")):
        styles.formats[str(at)] = formats.get(int(style.get("numFmtId", 0)), text_of_number)
        if unit := text_units.get(int(style.get("numFmtId", 0))):
            styles.text_units[str(at)] = unit
        if int(style.get("fontId", 0)) in fonts:
            styles.struck.add(str(at))
    return styles


def with_hidden(rows: Iterator[tuple[int, Cells]], hidden: Hidden) -> Iterator[tuple[int, Cells]]:
    """Mark the hidden cells. Do this after `with_merged`, because a range may be hidden only in part."""
    for number, cells in rows:
        marked = cells | {at: mark(cells[at], Mark.HIDDEN_COLUMN) for at in hidden.columns.intersection(cells)}
        if number in hidden.rows:
            marked = {at: mark(text, Mark.HIDDEN_ROW) for at, text in marked.items()}
        yield number, marked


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


def _rows(packed: zipfile.ZipFile, part: str, shared: _Shared, hidden: Hidden) -> Iterator[tuple[int, Cells]]:
    number = 0
    for row in iter_elements(packed, part, "sheetData", "row"):
        number = int(row.get("r", number + 1))
        cells, column = {}, -1
        for cell in row:
            column = parse_reference(cell.attrib["r"])[1] if "r" in cell.attrib else column + 1
            # most cells of a formatted sheet have no text
            if len(cell) and (text := _text_of_cell(cell, shared)).strip():
                cells[column] = text
        if cells:
            if _is_hidden(row.attrib, "ht"):
                hidden.rows.add(number)
            yield number, cells


def _text_of_cell(cell: Element, shared: _Shared) -> str:
    text = _read_value(cell, shared)
    is_struck = cell.get("s", "0") in shared.styles.struck
    if isinstance(text, str):
        if unit := shared.styles.text_units.get(cell.get("s", "0")):
            text = with_text_unit(text, unit)
        return mark(text, Mark.STRUCK) if is_struck else text
    return join_runs([(part, is_struck if own is None else own) for part, own in text])


def _read_value(cell: Element, shared: _Shared) -> _Text:
    kind, value = cell.get("t", "n"), None
    for part in cell:
        if part.tag.endswith("}is"):
            return _read_text(part)
        if part.tag.endswith("}v"):
            value = part.text
        elif is_picture(f"={part.text}"):
            # a program that does not know this formula of WPS saves any value for it
            return PICTURE
    if value is None or kind == "e":
        # programs that write a formula without computing it give it no value. An empty result has the kind `str`
        has_failed = kind == "e" or (kind == "n" and any(part.tag.endswith("}f") for part in cell))
        return (value or NO_VALUE) if has_failed else ""
    if kind == "s":
        return shared.texts[int(value)]
    if kind == "n":
        return shared.styles.formats.get(cell.get("s", "0"), text_of_number)(float(value))
    return text_of_iso_date(value) if kind == "d" else unescape(value)


def text_of_iso_date(value: str) -> str:
    """Return a date that a workbook has as a text, in the same notation as those that it has as numbers."""
    try:
        return text_of_moment(datetime.fromisoformat(value).replace(tzinfo=None))
    except ValueError:
        return value


def _read_text(element: Element) -> _Text:
    """Return the text of a cell, or its parts if they have fonts. Phonetic hints (`rPh`) are left out."""
    runs: list[tuple[str, bool | None]] = []
    for run in (element, *(part for part in element if part.tag.endswith("}r"))):
        font = next((part for part in run if part.tag.endswith("}rPr")), None)
        text = unescape("".join(part.text or "" for part in run if part.tag.endswith("}t")))
        runs.append((text, None if font is None else _is_struck(font)))
    return runs if len(runs) > 1 else runs[0][0]


def unescape(text: str) -> str:
    return _ESCAPED.sub(lambda found: chr(int(found[1], 16)), text)


def parse_reference(written: str) -> tuple[int, int]:
    """Return the row and column of a cell from its name, such as `AB12`."""
    letters = written.rstrip("0123456789")
    column = 0
    for letter in letters:
        column = column * 26 + ord(letter) - ord("A") + 1
    return int(written[len(letters) :]), column - 1


def survey_sheet(packed: zipfile.ZipFile, part: str) -> Survey:
    """Return what a sheet says outside its rows.

    That is read first, because the first row needs it already, although the file lists most of it after the rows.
    """
    survey = Survey()
    before = b""
    with open_part(packed, part) as file:
        while piece := file.read(_PIECE):
            for tag, written in _SURVEYED.findall(before + piece):
                survey.note(tag.decode(), dict(_ATTRIBUTE.findall(written.decode())))
            before = piece[-_MAX_TAG_BYTES:]
    return survey


def _is_on(value: str | None) -> bool:
    return value in ("1", "true")


def _is_hidden(attributes: Mapping[str, str], size: str) -> bool:
    """A row or column is also hidden if somebody has dragged it shut."""
    return _is_on(attributes.get("hidden")) or float(attributes.get(size) or "inf") < SMALLEST[size]


def _is_struck(font: Element) -> bool:
    return any(part.tag.endswith("}strike") and _is_on(part.get("val", "1")) for part in font.iter())


def _names(part: str) -> Callable[[str], bool]:
    r"""Return a function that says whether a name in the archive means `part`. Some programs write
    `xl\Workbook.xml`."""
    normalized = posixpath.normpath(part).strip("/").casefold()
    return lambda name: name.replace("\\", "/").casefold() == normalized


def open_part(packed: zipfile.ZipFile, part: str) -> IO[bytes]:
    name = next(filter(_names(part), packed.namelist()), None)
    if name is None:
        raise KeyError(part)
    return packed.open(name)


def iter_elements(packed: zipfile.ZipFile, part: str, parent: str, kind: str) -> Iterator[Element]:
    """Yield the children of the one element `parent`. Each child is removed from memory afterwards."""
    container: Element | None = None
    with open_part(packed, part) as file:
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
