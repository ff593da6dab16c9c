"""Writes one object, which appears under its name only when it is complete. Re-encryption relies on this: it would
otherwise replace an upload in progress by its beginning."""

from __future__ import annotations

import secrets
from contextlib import suppress
from pathlib import Path
from typing import Any, Final

from cryptography.cobblestone import Cobblestone256Encryptor
from fsspec.implementations.local import LocalFileSystem
from fsspec.spec import AbstractBufferedFile

from chassis.util import durable_files

BLOCK: Final = 5 * 1024 * 1024
"""How much memory an object may use while it is written. S3 accepts no smaller part of an object."""

UNFINISHED: Final = ".unfinished"


class ObjectWriter:
    def __init__(self, system: Any, path: str, encryptor: Cobblestone256Encryptor | None) -> None:
        self._system = system
        self._encryptor = encryptor
        self._path = self._open_path = path
        # a bucket has no folders, and shows no object before its end
        if isinstance(system, LocalFileSystem):
            durable_files.make_folder(Path(path).parent)
            self._open_path = f"{path}.{secrets.token_hex(4)}{UNFINISHED}"
        self._file = system.open(self._open_path, "wb", block_size=BLOCK)

    def write(self, content: bytes) -> None:
        self._file.write(self._encryptor.update(content) if self._encryptor else content)

    def close(self) -> None:
        """Return when the object survives a power failure, so that a database may name it."""
        if self._encryptor:
            self._file.write(self._encryptor.finalize())
        self._file.close()
        if self._open_path != self._path:
            durable_files.rename(Path(self._open_path), Path(self._path))

    def abort(self, *, is_unavailable: bool) -> None:
        """Discard what was written. With `is_unavailable`, the store has just failed."""
        if isinstance(self._file, AbstractBufferedFile):
            # closing it, as Python does with forgotten files, would create the object in the bucket
            self._file.closed = True
            if not is_unavailable:
                self._file.discard()
            return
        try:
            self._file.close()
        finally:
            with suppress(FileNotFoundError):
                self._system.rm_file(self._open_path)
