"""Packs uploaded lists for `cases`. Workbooks are decoded in the sandbox, so that the service gets only texts.

Each file is a line of JSON: the name and the rows of each sheet, or a text file in base64. A sheet's first row has the
number 0, no cells, and then the sheet with those rows that have marks, as `transfer` writes it.
"""

from __future__ import annotations

import asyncio
import base64
import io
import json
import zlib
from collections.abc import Iterable
from functools import partial
from typing import IO, Final

from chassis.formats import sandbox_runner
from chassis.formats.errors import FileRefused

MAX_BYTES: Final = 10 * 2**20
"""The import shares the memory of a replica of `cases`, and its list is one message of the broker."""
_GROWTH_BY_MARKS: Final = 5


async def pack(contents: Iterable[bytes]) -> str:
    """Raise `FileRefused`."""
    lines = b""
    text_size = 0
    for content in contents:
        result = await sandbox_runner.call(_read, partial(io.BytesIO, content)) or b"0 "
        size, _, line = result.partition(b" ")
        lines += line
        text_size += int(size)
        if text_size > MAX_BYTES * 1.4 or len(lines) > MAX_BYTES * _GROWTH_BY_MARKS:
            raise FileRefused("too-large")
    return base64.b64encode(await asyncio.to_thread(zlib.compress, lines)).decode()


def _read(file: IO[bytes]) -> bytes:
    """Return the size of the file's texts without their marks, a blank, and its line."""
    # imported here, so that the gateway never loads the readers
    from chassis.formats.spreadsheets import table_reader
    from chassis.formats.spreadsheets.marks import Cell
    from chassis.formats.spreadsheets.transfer import dump_table

    content = file.read()
    sheets = []
    size = 0
    for table in table_reader.tables(content):
        if table.is_text:
            encoded = base64.b64encode(content)
            return b'%d "%s"\n' % (len(encoded), encoded)
        rows = list(table.rows)
        size += len(json.dumps(rows, ensure_ascii=False).encode())
        marks = dump_table(table, (row for row in rows if Cell in map(type, row[1])))
        # line 0 carries the marks
        sheets.append((table.name, [(0, (), marks), *rows]))
    return b"%d %s\n" % (size, json.dumps(sheets, ensure_ascii=False).encode())
