"""Packs uploaded lists for `cases`. Workbooks are decoded in the sandbox, so that the service gets only texts.

Each file is a line of JSON: the name and the rows of each sheet, or a text file in base64.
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

from gateway.files import sandbox_runner
from gateway.files.errors import FileRefused

MAX_BYTES: Final = 10 * 2**20
"""The import shares the memory of a replica of `cases`, and its list is one message of the broker."""


async def pack(contents: Iterable[bytes]) -> str:
    """Raise `FileRefused`."""
    lines = b""
    for content in contents:
        lines += await sandbox_runner.call(_read, partial(io.BytesIO, content)) or b""
        if len(lines) > MAX_BYTES * 1.4:
            raise FileRefused("too-large")
    return base64.b64encode(await asyncio.to_thread(zlib.compress, lines)).decode()


def _read(file: IO[bytes]) -> bytes:
    # imported here, so that the gateway never loads the readers
    from chassis.util.spreadsheets import table_reader

    content = file.read()
    sheets = []
    for table in table_reader.tables(content):
        if table.is_text:
            return b'"' + base64.b64encode(content) + b'"\n'
        if not table.is_hidden:
            sheets.append((table.name, list(table.rows)))
    return json.dumps(sheets, ensure_ascii=False).encode() + b"\n"
