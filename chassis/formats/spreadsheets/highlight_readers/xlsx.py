"""Reads the comments, drawings and colours of `.xlsx` (ISO/IEC 29500-1, 18.7 and 18.8)."""

from __future__ import annotations

import colorsys
import posixpath
import zipfile
from collections.abc import Iterator, Mapping
from typing import Final
from xml.etree.ElementTree import Element

from xlrd.formatting import excel_default_palette_b8

from chassis.formats.spreadsheets.highlight_readers import xlsx_drawings
from chassis.formats.spreadsheets.highlights import (
    PLAIN,
    Area,
    CellColours,
    Comment,
    Drawing,
    Highlights,
    format_rgb,
    make_colours,
)
from chassis.formats.spreadsheets.xlsx_reader import (
    MAIN_PART,
    has_part,
    iter_elements,
    parse_reference,
    survey_sheet,
    unescape,
)

_THEME: Final = {
    "lt1": "FFFFFF", "dk1": "000000", "lt2": "EEECE1", "dk2": "1F497D", "accent1": "4F81BD", "accent2": "C0504D",
    "accent3": "9BBB59", "accent4": "8064A2", "accent5": "4BACC6", "accent6": "F79646", "hlink": "0000FF",
    "folHlink": "800080",
}  # fmt: skip
"""The colours of a workbook without a theme. Cells count them in this order, although a theme lists dark ones first."""
_PALETTE: Final = [format_rgb(rgb) for rgb in (*excel_default_palette_b8[:8], *excel_default_palette_b8)]
_AUTOMATIC: Final = "000000"


def read_highlights(packed: zipfile.ZipFile, areas: Mapping[str, Area]) -> dict[str, Highlights]:
    book = _RelatedParts(packed, MAIN_PART)
    styles = _Styles(book)
    found = {}
    for sheet in iter_elements(packed, MAIN_PART, "sheets", "sheet"):
        name = sheet.get("name", "")
        if name in areas:
            relation = next(value for key, value in sheet.items() if key.endswith("}id"))
            found[name] = _read_sheet(packed, book.paths[relation], styles, areas[name])
    return found


class _RelatedParts:
    def __init__(self, packed: zipfile.ZipFile, part: str) -> None:
        self._packed = packed
        self.paths: dict[str, str] = {}
        self._types: dict[str, str] = {}
        folder, name = posixpath.split(part)
        relations = f"{folder}/_rels/{name}.rels"
        if has_part(packed, relations):
            for relation in iter_elements(packed, relations, "Relationships", "Relationship"):
                path = posixpath.join(folder, relation.attrib["Target"])
                self.paths[relation.attrib["Id"]] = path
                self._types[path] = relation.attrib["Type"].rpartition("/")[2]

    def read(self, part_type: str, parent: str, tag: str) -> Iterator[Element]:
        for path, own_type in self._types.items():
            if own_type == part_type and has_part(self._packed, path):
                yield from iter_elements(self._packed, path, parent, tag)

    def read_drawings(self) -> Iterator[Drawing]:
        for path, part_type in self._types.items():
            if has_part(self._packed, path):
                yield from xlsx_drawings.read_part(self._packed, part_type, path)


class _Styles:
    def __init__(self, book: _RelatedParts) -> None:
        self._theme = _read_theme(book)
        own_palette = [colour.attrib["rgb"] for colour in book.read("styles", "indexedColors", "rgbColor")]
        self._palette = dict(enumerate(_PALETTE)) | dict(enumerate(own_palette))
        fills = [self._read_fill(fill) for fill in book.read("styles", "fills", "fill")]
        fonts = [self._list_colours(font) for font in book.read("styles", "fonts", "font")]
        self._styles = {}
        for index, style in enumerate(book.read("styles", "cellXfs", "xf")):
            fill = fills[int(style.get("fillId", 0))]
            self._styles[str(index)] = make_colours(fill, fonts[int(style.get("fontId", 0))])
        self._shared_texts = {}
        for index, text in enumerate(book.read("sharedStrings", "sst", "si")):
            if colours := self._list_colours(text):
                self._shared_texts[str(index)] = colours

    def get(self, style: str) -> CellColours:
        return self._styles.get(style, PLAIN)

    def read_cell(self, cell: Element) -> CellColours:
        colours = self.get(cell.get("s", "0"))
        runs = None
        if cell.get("t") == "inlineStr":
            runs = self._list_colours(cell)
        elif cell.get("t") == "s" and self._shared_texts:
            runs = self._shared_texts.get(cell.findtext("{*}v", ""))
        if runs:
            return make_colours(colours.fill, [*colours.text, *runs])
        return colours

    def _read_fill(self, fill: Element) -> list[str]:
        pattern = fill.find("{*}patternFill")
        if pattern is None:
            # a gradient
            return self._list_colours(fill)
        kind = pattern.get("patternType", "none")
        if kind == "none":
            return []
        foreground = self._resolve(pattern.find("{*}fgColor")) or _AUTOMATIC
        if kind == "solid":
            return [foreground]
        return [foreground, self._resolve(pattern.find("{*}bgColor"))]

    def _list_colours(self, element: Element) -> list[str]:
        return [self._resolve(part) for part in element.iter() if part.tag.endswith("}color")]

    def _resolve(self, colour: Element | None) -> str:
        if colour is None:
            return ""
        rgb = colour.get("rgb", "")
        if "theme" in colour.attrib:
            rgb = self._theme[int(colour.attrib["theme"])]
        elif "indexed" in colour.attrib:
            rgb = self._palette.get(int(colour.attrib["indexed"]), "")
        if not rgb:
            return ""
        return _apply_tint(rgb[-6:], float(colour.get("tint", 0)))


def _read_theme(book: _RelatedParts) -> list[str]:
    theme = dict(_THEME)
    for scheme in book.read("theme", "themeElements", "clrScheme"):
        for name in theme:
            for colour in scheme.iterfind(f"{{*}}{name}/{{*}}srgbClr"):
                theme[name] = colour.attrib["val"]
    return list(theme.values())


def _apply_tint(rgb: str, tint: float) -> str:
    red, green, blue = bytes.fromhex(rgb)
    hue, lightness, saturation = colorsys.rgb_to_hls(red / 255, green / 255, blue / 255)
    if tint < 0:
        lightness *= 1 + max(tint, -1)
    else:
        lightness += (1 - lightness) * min(tint, 1)
    return format_rgb(round(channel * 255) for channel in colorsys.hls_to_rgb(hue, lightness, saturation))


def _read_sheet(packed: zipfile.ZipFile, part: str, styles: _Styles, area: Area) -> Highlights:
    related = _RelatedParts(packed, part)
    found = Highlights(_read_comments(related), drawings=list(related.read_drawings()))
    survey = survey_sheet(packed, part)
    found.has_conditional_formats = bool(survey.conditional_styles)
    defaults = [styles.get(survey.column_styles.get(column, "0")) for column in range(area.width)]
    last_line = max(area.lines)
    line = 0
    for row in iter_elements(packed, part, "sheetData", "row"):
        line = int(row.get("r", line + 1))
        if line > last_line:
            break
        if line in area.lines:
            found.add_row(line, _read_row(row, styles, defaults))
    return found


def _read_row(row: Element, styles: _Styles, defaults: list[CellColours]) -> list[CellColours]:
    cells = list(defaults)
    if row.get("customFormat") in ("1", "true") and row.get("s", "0") != "0":
        cells = [styles.get(row.attrib["s"])] * len(cells)
    column = -1
    for cell in row:
        column += 1
        if "r" in cell.attrib:
            _, column = parse_reference(cell.attrib["r"])
        if column < len(cells):
            cells[column] = styles.read_cell(cell)
    return cells


def _read_comments(sheet: _RelatedParts) -> list[Comment]:
    texts: dict[str, str] = {}
    for reply in sheet.read("threadedComment", "ThreadedComments", "threadedComment"):
        cell = reply.attrib["ref"]
        texts[cell] = f"{texts.get(cell, '')}\n{reply.findtext('{*}text', '')}"
    # Excel repeats each thread as a plain comment, behind a long notice for its older versions
    for comment in sheet.read("comments", "commentList", "comment"):
        texts.setdefault(comment.attrib["ref"], "".join(run.text or "" for run in comment.iterfind(".//{*}t")))
    return [Comment(*parse_reference(cell.partition(":")[0]), unescape(text)) for cell, text in texts.items()]
