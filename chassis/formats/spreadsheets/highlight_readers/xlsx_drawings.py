"""Reads the drawings of a sheet in `.xlsx` (ISO/IEC 29500-1, 20.5)."""

from __future__ import annotations

import re
import zipfile
from collections.abc import Iterator
from typing import Final
from xml.etree.ElementTree import Element, iterparse

from chassis.formats.spreadsheets.highlights import Drawing
from chassis.formats.spreadsheets.xlsx_reader import open_part

_ANCHORS: Final = ("}twoCellAnchor", "}oneCellAnchor", "}absoluteAnchor")
_OBJECTS: Final = ("}sp", "}pic", "}cxnSp", "}graphicFrame", "}contentPart")
_LEGACY_SHAPE: Final = re.compile(rb"<\w+:(?:shape|rect|roundrect|oval|line)\s")
_LEGACY_COMMENT: Final = re.compile(rb"ObjectType=.Note")


def read_part(packed: zipfile.ZipFile, part_type: str, path: str) -> list[Drawing]:
    """Return the drawings in a part that a sheet refers to."""
    if part_type == "drawing":
        return list(_read_anchors(packed, path))
    # an image is the sheet's background
    if part_type == "image" or (part_type == "vmlDrawing" and _has_legacy_shapes(packed, path)):
        return [Drawing(None)]
    return []


def _read_anchors(packed: zipfile.ZipFile, path: str) -> Iterator[Drawing]:
    with open_part(packed, path) as file:
        for _, anchor in iterparse(file):  # noqa: S314 as in `xlsx_reader`
            if anchor.tag.endswith(_ANCHORS):
                row = anchor.findtext("{*}from/{*}row")
                line = int(row) + 1 if row else None
                yield from (Drawing(line, _read_text(part)) for part in anchor.iter() if part.tag.endswith(_OBJECTS))
                anchor.clear()


def _read_text(shape: Element) -> str:
    pieces = []
    for element in shape.iterfind("{*}txBody//*"):
        if element.tag.endswith("}t"):
            pieces.append(element.text or "")
        elif element.tag.endswith(("}p", "}br")):
            pieces.append("\n")
    return "".join(pieces).strip()


def _has_legacy_shapes(packed: zipfile.ZipFile, path: str) -> bool:
    """VML draws comments, but also controls and older text boxes. Excel does not write it as well-formed XML."""
    with open_part(packed, path) as file:
        content = file.read()
    return len(_LEGACY_SHAPE.findall(content)) > len(_LEGACY_COMMENT.findall(content))
