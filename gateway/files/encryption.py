"""Encrypts stored objects in Cobblestone-256, the streaming format of C2SP. It detects every change and truncation.

Files have a key of their own, because the gateway must not have the key of `cases`. Their format is Cobblestone-256,
which our dependency `cryptography` implements. Of the alternatives, Tink would add three packages, libsodium's
secretstream would leave the framing to us, and `age` would need another key format.

The cost: the format supports neither the Chinese cipher SM4 nor seeking. A range request must decrypt from the file's
beginning, and validating a file loads all of it into memory.
"""

from __future__ import annotations

import io
from typing import IO, Final, NamedTuple

from cryptography.cobblestone import Cobblestone256Decryptor, Cobblestone256Encryptor
from cryptography.exceptions import InvalidTag

from chassis.crypto.encryption import derive
from chassis.crypto.key_ids import key_id

_PURPOSE: Final = "onehall.files.objects"
_READ_BYTES: Final = 256 * 1024


class ObjectDamaged(OSError):
    """The store responds, but this object is truncated or changed. Its argument is the id of the file."""


class StoredObject(NamedTuple):
    file_id: str
    part: str
    key_id: str | None
    """None for a plain object. It is part of the name, because an upload could imitate a header."""

    @property
    def name(self) -> str:
        return f"{self.file_id}/{self.part}" + (f".{self.key_id}" if self.key_id else "")


class FileKeys:
    """The keys of a process: the current one, and during a rotation a second one."""

    def __init__(self, *keys: str) -> None:
        self._keys = {key_id(key): derive(key, _PURPOSE) for key in keys}
        self.ids = list(self._keys)

    def encryptor(self, stored: StoredObject) -> Cobblestone256Encryptor | None:
        return Cobblestone256Encryptor(self._keys[stored.key_id], _context(stored)) if stored.key_id else None

    def decryptor(self, stored: StoredObject) -> Cobblestone256Decryptor | None:
        return Cobblestone256Decryptor(self._keys[stored.key_id], _context(stored)) if stored.key_id else None


def _context(stored: StoredObject) -> bytes:
    return f"{stored.file_id}/{stored.part}".encode()


class DecryptingReader:
    """Reads an encrypted object in constant memory. The format cannot seek, so this only skips forward."""

    def __init__(self, source: IO[bytes], decryptor: Cobblestone256Decryptor, file_id: str) -> None:
        self._file_id = file_id
        self._source = source
        self._decryptor = decryptor
        self._pending = bytearray()
        self._position = 0
        self._has_ended = False

    def read(self, size: int, /) -> bytes:
        # read beyond `size`, so that the last byte is returned only when the object's end is authenticated
        while len(self._pending) <= size and not self._has_ended:
            encrypted = self._source.read(_READ_BYTES)
            try:
                self._pending += self._decryptor.update(encrypted) if encrypted else self._decryptor.finalize()
            except InvalidTag as error:
                raise ObjectDamaged(self._file_id) from error
            self._has_ended = not encrypted
        piece = bytes(self._pending[:size])
        del self._pending[:size]
        self._position += len(piece)
        return piece

    def seek(self, position: int, /) -> None:
        if position < self._position:
            raise io.UnsupportedOperation("an encrypted object is read forward")
        while self._position < position and self.read(min(_READ_BYTES, position - self._position)):
            pass

    def close(self) -> None:
        self._source.close()
