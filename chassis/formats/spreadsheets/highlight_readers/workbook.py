"""Adds their comments, drawings and colours to the tables of a workbook."""

from __future__ import annotations

import io
import zipfile
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Final

from chassis.formats.spreadsheets import ods_reader, xlsx_reader
from chassis.formats.spreadsheets.highlight_readers import ods, xls, xlsx
from chassis.formats.spreadsheets.highlights import Area, Highlights
from chassis.formats.spreadsheets.table_reader import Table

_MAX_WIDTH: Final = 320


def add_highlights(content: bytes, tables: Sequence[Table]) -> list[Table]:
    """`tables` were read from `content`. One whose highlights cannot be read says so by `knows_marks`."""
    areas = {}
    copies = []
    for table in tables:
        rows = list(table.rows)
        copies.append(replace(table, rows=iter(rows)))
        if rows and not table.is_text:
            # people also colour the empty cell beside a row
            width = max(len(cells) for _, cells in rows) + 1
            areas[table.name] = Area({line for line, _ in rows}, min(width, _MAX_WIDTH))
    if not areas:
        return copies
    try:
        found = _read(content, areas)
    except xlsx_reader.DAMAGED:
        found = {}
    for index, table in enumerate(copies):
        if table.name in found:
            copies[index] = replace(table, highlights=found[table.name])
        elif table.name in areas:
            copies[index] = replace(table, knows_marks=False, highlights=Highlights(is_unreadable=True))
    return copies


def _read(content: bytes, areas: Mapping[str, Area]) -> dict[str, Highlights]:
    if not content.startswith(b"PK"):
        return xls.read_highlights(content, areas)
    packed = zipfile.ZipFile(io.BytesIO(content))
    if xlsx_reader.is_one(packed):
        return xlsx.read_highlights(packed, areas)
    if ods_reader.is_one(packed):
        return ods.read_highlights(packed, areas)
    return {}
