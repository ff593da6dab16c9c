"""Reads a table that somebody has uploaded or pasted. It is as untrusted as a picture, so the sandbox does it."""

from __future__ import annotations

import io
import json
import re
from contextlib import suppress
from dataclasses import replace
from itertools import islice
from typing import IO, Final

from chassis.formats import sandbox_runner
from chassis.formats.errors import FileRefused
from chassis.formats.spreadsheets.table_reader import SEPARATORS, BrokenTable, Table, tables
from chassis.formats.spreadsheets.transfer import dump_table, load_table

MAX_BYTES: Final = 2 * 2**20
_MAX_SHEETS: Final = 50
_GROWTH_BY_MARKS: Final = 3
_PASTED_CELL: Final = re.compile(rb'("(?:[^"\t]|"")*+"(?![^\t\r\n]))|[^\t\r\n]+')


async def read_tables(
    content: bytes, max_rows: int, max_bytes: int, *, is_pasted: bool = False, with_highlights: bool = False
) -> list[Table]:
    """Return the first filled rows of each sheet, or nothing if the file is unreadable or too large."""
    if len(content) > max_bytes:
        return []
    try:
        result = await sandbox_runner.call(
            _dump, lambda: io.BytesIO(content), max_rows, max_bytes, is_pasted, with_highlights
        )
    except FileRefused:
        return []
    return [load_table(table) for table in json.loads(result or b"[]")]


def _quote(cell: re.Match[bytes]) -> bytes:
    """Excel's clipboard quotes only cells with a line break, so any other quotation mark is part of a text."""
    return cell[1] or b'"' + cell[0].replace(b'"', b'""') + b'"'


def _dump(
    file: IO[bytes], max_rows: int, max_bytes: int, is_pasted: bool, with_highlights: bool = False
) -> bytes | None:
    content = _PASTED_CELL.sub(_quote, file.read()) if is_pasted else file.read()
    found = []
    with suppress(BrokenTable):
        for index, table in enumerate(islice(tables(content), _MAX_SHEETS)):
            # the clipboard separates cells by tabs, so a comma is part of a text
            if is_pasted and not (table.is_text and SEPARATORS[index] == "\t"):
                continue
            filled = ((line, cells) for line, cells in table.rows if "".join(cells).strip())
            try:
                rows = list(islice(filled, max_rows))
                found.append(replace(table, rows=iter(rows)))
            except BrokenTable:
                # another separator may suit a text, but a workbook without one of its sheets would mislead
                if not table.is_text:
                    return None
    if with_highlights:
        # imported here, because the gateway must not load xlrd
        from chassis.formats.spreadsheets.highlight_readers.workbook import add_highlights

        found = add_highlights(content, found)
    dumped = [dump_table(table, table.rows) for table in found]
    if dumped and dumped[0]["is_text"]:
        dumped = [max(dumped, key=lambda table: sum(len(cells) for _, cells in table["rows"]))]
    result = json.dumps(dumped, ensure_ascii=False).encode()
    # a picture can be decoded as some text, too
    return result if len(result) <= max_bytes * _GROWTH_BY_MARKS and b"\\u0000" not in result else None
