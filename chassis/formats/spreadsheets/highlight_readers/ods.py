"""Reads the comments, drawings and colours of `.ods`."""

from __future__ import annotations

import re
import zipfile
from collections.abc import Iterator, Mapping
from typing import Final
from xml.etree.ElementTree import Element

from chassis.formats.spreadsheets.highlights import PLAIN, Area, CellColours, Comment, Drawing, Highlights, make_colours
from chassis.formats.spreadsheets.ods_reader import NAMED_STYLES, OFFICE, STYLE, TABLE, TEXT, parse_part, read_count

_FO: Final = "{urn:oasis:names:tc:opendocument:xmlns:xsl-fo-compatible:1.0}"
_DRAW: Final = "{urn:oasis:names:tc:opendocument:xmlns:drawing:1.0}"
_RGB: Final = re.compile("#([0-9A-F]{6})")


def read_highlights(packed: zipfile.ZipFile, areas: Mapping[str, Area]) -> dict[str, Highlights]:
    styles: dict[str, CellColours] = {}
    if NAMED_STYLES in packed.namelist():
        for event, element in parse_part(packed, NAMED_STYLES):
            if event == "end" and element.tag == f"{STYLE}style":
                _add_style(element, styles)
    found = {}
    sheet = None
    for event, element in parse_part(packed):
        if event == "start":
            if element.tag == f"{TABLE}table":
                name = element.get(f"{TABLE}name", "")
                sheet = _Sheet(styles, areas.get(name, Area(set(), 0)))
                found[name] = sheet.highlights
        elif element.tag == f"{STYLE}style":
            _add_style(element, styles)
        elif sheet:
            sheet.read(element)
    return found


def _add_style(style: Element, styles: dict[str, CellColours]) -> None:
    parent = styles.get(style.get(f"{STYLE}parent-style-name", ""), PLAIN)
    fill = list(parent.fill)
    text = list(parent.text)
    for properties in style:
        if colour := properties.get(f"{_FO}background-color"):
            fill = _RGB.findall(colour.upper())
        if colour := properties.get(f"{_FO}color"):
            text = _RGB.findall(colour.upper())
        if properties.get(f"{STYLE}use-window-font-color") == "true":
            text = []
    styles[style.get(f"{STYLE}name", "")] = make_colours(fill, text)


def _list_drawings(parent: Element, line: int | None) -> Iterator[Drawing]:
    for shape in parent:
        if shape.tag in (f"{_DRAW}g", f"{_DRAW}a"):
            yield from _list_drawings(shape, line)
        elif shape.tag.startswith(_DRAW):
            paragraphs = [part for part in shape.iter() if part.tag in (f"{TEXT}p", f"{TEXT}h")]
            text = "\n".join("".join(paragraph.itertext()) for paragraph in paragraphs).strip()
            yield Drawing(line, text)
            if text and shape.find(f"{_DRAW}image") is not None:
                yield Drawing(line)


class _Sheet:
    def __init__(self, styles: Mapping[str, CellColours], area: Area) -> None:
        self.highlights = Highlights()
        self._styles = styles
        self._area = area
        self._last_line = max(area.lines, default=0)
        self._line = 1
        self._column_styles: dict[int, str] = {}

    def read(self, element: Element) -> None:
        if element.tag == f"{TABLE}table-column":
            for column in self._list_columns(element, len(self._column_styles)):
                self._column_styles[column] = element.get(f"{TABLE}default-cell-style-name", "")
        elif element.tag == f"{TABLE}table-row":
            self._read_row(element)
            element.clear()
        elif element.tag == f"{TABLE}shapes":
            self.highlights.drawings += _list_drawings(element, None)
        elif element.tag.endswith("}conditional-format"):
            self.highlights.has_conditional_formats = True

    def _list_columns(self, element: Element, first: int) -> range:
        return range(first, min(first + read_count(element, "number-columns-repeated"), self._area.width))

    def _read_row(self, row: Element) -> None:
        cells = [PLAIN] * self._area.width
        first = 0
        for cell in row:
            for comment in cell.findall(f"{OFFICE}annotation"):
                paragraphs = ["".join(paragraph.itertext()) for paragraph in comment.iter(f"{TEXT}p")]
                self.highlights.comments.append(Comment(self._line, first, "\n".join(paragraphs)))
                cell.remove(comment)
            self.highlights.drawings += _list_drawings(cell, self._line)
            style = cell.get(f"{TABLE}style-name") or row.get(f"{TABLE}default-cell-style-name")
            for column in self._list_columns(cell, first):
                cells[column] = self._read_cell(cell, style or self._column_styles.get(column, ""))
            first += read_count(cell, "number-columns-repeated")
        next_line = self._line + read_count(row, "number-rows-repeated")
        for line in range(self._line, min(next_line, self._last_line + 1)):
            if line in self._area.lines:
                self.highlights.add_row(line, cells)
        self._line = next_line

    def _read_cell(self, cell: Element, style: str) -> CellColours:
        colours = self._styles.get(style, PLAIN)
        for span in cell.iter(f"{TEXT}span"):
            own = self._styles.get(span.get(f"{TEXT}style-name", ""), PLAIN)
            colours = make_colours(colours.fill, colours.text + own.text)
        return colours
