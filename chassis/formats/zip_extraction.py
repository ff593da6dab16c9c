"""Unpacks an uploaded ZIP in the sandbox, into memory. No name in it ever becomes a path on this machine."""

from __future__ import annotations

import io
import json
import zipfile
import zlib
from typing import IO, Final

from chassis.formats import sandbox_runner
from chassis.formats.errors import FileRefused
from onehall.contracts.encodings import decode_name

MAX_BYTES: Final = 100 * 2**20
MAX_FILES: Final = 2_000
_UTF_8_FLAG: Final = 0x800


async def extract(content: bytes) -> list[tuple[str, bytes]]:
    """Return the path and the content of each file. Raise `FileRefused`."""
    result = io.BytesIO(await sandbox_runner.call(_extract, lambda: io.BytesIO(content)) or b"")
    return [(path, result.read(length)) for path, length in json.loads(result.readline())]


def _extract(file: IO[bytes]) -> bytes:
    try:
        with zipfile.ZipFile(file) as archive:
            entries = [entry for entry in archive.infolist() if not entry.is_dir()]
            if len(entries) > MAX_FILES or sum(entry.file_size for entry in entries) > MAX_BYTES:
                raise FileRefused("zip-bomb")
            contents = list(map(archive.read, entries))
    except (zipfile.BadZipFile, zlib.error, RuntimeError) as error:
        raise FileRefused("broken") from error
    index = list(zip(map(_decode_path, entries), map(len, contents), strict=True))
    return b"".join([json.dumps(index).encode(), b"\n", *contents])


def _decode_path(entry: zipfile.ZipInfo) -> str:
    """Chinese Windows writes names in GBK, and macOS in UTF-8 without saying so."""
    if entry.flag_bits & _UTF_8_FLAG:
        return entry.filename
    return decode_name(entry.orig_filename.encode("cp437"))
