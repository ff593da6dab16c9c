"""Reads a small table that somebody has uploaded or pasted. It is as untrusted as a picture, so the sandbox does it."""

from __future__ import annotations

import io
import json
from contextlib import suppress
from itertools import islice
from typing import IO, Final

from gateway.files import sandbox_runner
from gateway.files.errors import FileRefused

Sheet = list[list[str]]

MAX_BYTES: Final = 2 * 2**20
_MAX_SHEETS: Final = 10


async def read_sheets(content: bytes, max_rows: int, *, is_pasted: bool) -> list[Sheet]:
    """Return the first filled rows of each visible sheet, or nothing if the file is unreadable or too large."""
    if len(content) > MAX_BYTES:
        return []
    try:
        result = await sandbox_runner.call(_read, lambda: io.BytesIO(content), max_rows, is_pasted)
    except FileRefused:
        return []
    sheets: list[Sheet] = json.loads(result or b"[]")
    return sheets


def _read(file: IO[bytes], max_rows: int, is_pasted: bool) -> bytes | None:
    from chassis.util.spreadsheets.table_reader import SEPARATORS, BrokenTable, tables

    sheets = []
    is_text = False
    with suppress(BrokenTable):
        for index, table in enumerate(islice(tables(file.read(), shows_errors=True), _MAX_SHEETS)):
            is_text = table.is_text
            # the clipboard separates cells by tabs, so a comma is part of a text
            if is_pasted and not (is_text and SEPARATORS[index] == "\t"):
                continue
            filled = (cells for _, cells in table.rows if "".join(cells).strip())
            with suppress(BrokenTable):
                if rows := list(islice(filled, max_rows)):
                    sheets.append(rows)
    if is_text and sheets:
        sheets = [max(sheets, key=lambda rows: sum(map(len, rows)))]
    result = json.dumps(sheets, ensure_ascii=False).encode()
    # a picture can be decoded as some text, too
    return result if len(result) <= MAX_BYTES and b"\\u0000" not in result else None
