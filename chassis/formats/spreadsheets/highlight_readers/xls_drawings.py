"""Reads the drawings of a sheet in `.xls`, which xlrd skips ([MS-XLS] MsoDrawing, Obj and TxO)."""

from __future__ import annotations

import struct
from collections.abc import Iterator
from typing import Final

import xlrd

from chassis.formats.spreadsheets.highlights import Drawing
from chassis.formats.spreadsheets.xls_reader import iter_records

_BOF, _EOF, _CONTINUE, _SHEET, _DRAWING, _OBJECT, _TEXT = 0x0809, 0x000A, 0x003C, 0x0085, 0x00EC, 0x005D, 0x01B6
_SHEET_FIELDS: Final = struct.Struct("<IxB")
"""The offset of a sheet's records, and its type. A worksheet has 0."""
_OBJECT_TYPE: Final = struct.Struct("<4xH")
_TEXT_LENGTH: Final = struct.Struct("<10xH")
_ANCHOR_HEADER: Final = bytes.fromhex("000010f012000000")
_ANCHOR_ROW: Final = struct.Struct("<14xH")
_NO_DRAWINGS: Final = (0x00, 0x14, 0x19)
"""A group, the arrow of a filter or of a list of choices, and a comment."""
_EXCEL_97: Final = 80

Record = tuple[int, bytes]


def read_drawings(book: xlrd.Book, sheet: xlrd.sheet.Sheet) -> list[Drawing]:
    records = _iter_sheet_records(book, sheet.number)
    if book.biff_version < _EXCEL_97:
        return [Drawing(None) for record, _ in records if record == _OBJECT]
    drawings: list[Drawing] = []
    line = None
    is_drawing = False
    for record, content in records:
        if record in (_DRAWING, _CONTINUE) and _ANCHOR_HEADER in content:
            # the members of a group have no anchor of their own
            line = _ANCHOR_ROW.unpack_from(content, content.rfind(_ANCHOR_HEADER))[0] + 1
        elif record == _OBJECT:
            is_drawing = _OBJECT_TYPE.unpack_from(content)[0] not in _NO_DRAWINGS
            if is_drawing:
                drawings.append(Drawing(line))
        elif record == _TEXT:
            text = _read_text(records, _TEXT_LENGTH.unpack_from(content)[0])
            if is_drawing:
                drawings[-1] = Drawing(line, text)
    return drawings


def _iter_sheet_records(book: xlrd.Book, number: int) -> Iterator[Record]:
    """Leave out the records of a chart, which stand within those of its sheet."""
    offsets = []
    for record, content in iter_records(book):
        if record == _EOF:
            break
        if record == _SHEET:
            offset, sheet_type = _SHEET_FIELDS.unpack_from(content)
            if sheet_type == 0:
                offsets.append(offset)
    depth = 0
    for record, content in iter_records(book, offsets[number]):
        depth += (record == _BOF) - (record == _EOF)
        if depth == 0:
            return
        if depth == 1:
            yield record, content


def _read_text(records: Iterator[Record], length: int) -> str:
    """The text follows in further records. The first byte of each says whether its characters have two bytes."""
    encoded = b""
    while len(encoded) < 2 * length:
        _, content = next(records)
        encoded += content[1:] if content[0] & 1 else content[1:].decode("latin-1").encode("utf-16-le")
    return encoded[: 2 * length].decode("utf-16-le", "replace").strip()
