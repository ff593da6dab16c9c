"""Streams the stored objects of a backup, from a folder or from `files.tar.gz`, and writes that archive."""

from __future__ import annotations

import os
import re
import tarfile
import zlib
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from itertools import chain
from pathlib import Path
from typing import IO, Final, Protocol, cast

CHUNK: Final = 64 * 1024
_FILE_ID: Final = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
_OBJECT: Final = re.compile(rf"{_FILE_ID.pattern}/[0-9]{{12}}-[0-9a-f]{{16}}(\.[0-9a-f]{{12}})?")
"""The only names that `gateway.files.store` reads and writes. That module is too slow to import."""
_GZIP_FORMAT: Final = 16 + zlib.MAX_WBITS
_GZIP_HEADER: Final = b"\x1f\x8b\x08\x00\x00\x00\x00\x00"

Visitor = Callable[[str, Iterator[bytes]], None]
"""Takes the name of an object, `file id/part`, and its content."""


class SourceDamaged(Exception):
    """Reading has failed. This is no `OSError`, so that a full disk is never taken for a damaged backup."""


class Source(Protocol):
    def visit(self, visitor: Visitor) -> bool:
        """Call the visitor with every readable object. Return whether everything was readable."""


class Folder:
    def __init__(self, path: Path) -> None:
        self._path = path

    def visit(self, visitor: Visitor) -> bool:
        is_whole = True
        for name in list_objects(self._path, list_file_ids(self._path)):
            try:
                visitor(name, read_chunks(self._path / name))
            except SourceDamaged:
                is_whole = False
        return is_whole


class Archive:
    """Every gzip member is read as a tar archive of its own. After an error, reading resumes at the next member."""

    def __init__(self, stream: IO[bytes]) -> None:
        self._members = _GzipMembers(stream)

    def visit(self, visitor: Visitor) -> bool:
        is_whole = self._members.open_next()
        while self._members.open_next():
            try:
                if not self._visit_member(visitor):
                    is_whole = False
            except SourceDamaged, tarfile.TarError:
                is_whole = False
                self._members.skip_to_header()
        return is_whole

    def _visit_member(self, visitor: Visitor) -> bool:
        is_whole = True
        member = cast(IO[bytes], self._members)
        with tarfile.open(fileobj=member, mode="r|", bufsize=CHUNK, ignore_zeros=True) as archive:
            while entry := archive.next():
                # `tarfile` would keep millions of headers
                archive.members.clear()  # type: ignore[attr-defined]
                name = entry.name.removeprefix("./")
                if not is_object(name):
                    continue
                if entry.isfile():
                    visitor(name, _read_stream(cast(IO[bytes], archive.extractfile(entry))))
                else:
                    # a stream cannot follow a link, such as 0.8's `tar` writes to the data that a restore has set aside
                    is_whole = False
        return is_whole


class _GzipMembers:
    """`gzip` hides where a member ends, and cannot go on after a damaged one."""

    def __init__(self, stream: IO[bytes]) -> None:
        self._stream = stream
        self._pending = b""

    def open_next(self) -> bool:
        self._inflater = zlib.decompressobj(_GZIP_FORMAT)
        return self._fill()

    def read(self, size: int) -> bytes:
        while not self._inflater.eof:
            if not self._fill():
                raise SourceDamaged
            try:
                content = self._inflater.decompress(self._pending, size)
            except zlib.error as error:
                raise SourceDamaged from error
            self._pending = self._inflater.unused_data if self._inflater.eof else self._inflater.unconsumed_tail
            if content:
                return content
        return b""

    def skip_to_header(self) -> None:
        if self._inflater.eof:
            return
        while (position := self._pending.find(_GZIP_HEADER, 1)) < 0:
            more = self._stream.read(CHUNK)
            if not more:
                self._pending = b""
                return
            self._pending = self._pending[-len(_GZIP_HEADER) :] + more
        self._pending = self._pending[position:]

    def _fill(self) -> bool:
        self._pending = self._pending or self._stream.read(CHUNK)
        return bool(self._pending)


def write_archive(store: Path, file_ids: Iterable[str], output: IO[bytes]) -> None:
    """Write an archive that `tar xzi` reads, and thus the restore script of every release.

    Nothing is compressed, because ciphertext does not shrink. Each object is a gzip member, so damage stays local.
    """
    for name in list_objects(store, file_ids):
        # people delete files during a backup
        with suppress(FileNotFoundError), (store / name).open("rb") as file:
            status = os.fstat(file.fileno())
            entry = tarfile.TarInfo(f"./{name}")
            entry.size = status.st_size
            entry.mtime = int(status.st_mtime)
            padding = bytes(-entry.size % tarfile.BLOCKSIZE)
            _write_member(chain([entry.tobuf()], _read_stream(file), [padding]), output)
    _write_member([bytes(2 * tarfile.BLOCKSIZE)], output)


def _write_member(chunks: Iterable[bytes], output: IO[bytes]) -> None:
    """`gzip` would collect the chunks in a buffer of its own, and need 3 MB for each member."""
    deflater = zlib.compressobj(zlib.Z_NO_COMPRESSION, wbits=_GZIP_FORMAT)
    for chunk in chunks:
        output.write(deflater.compress(chunk))
    output.write(deflater.flush())


def find_store() -> Path | None:
    url = os.environ.get("ONEHALL_FILES_URL", "")
    folder = Path(url.removeprefix("file://"))
    if url.startswith("file://") and folder.is_dir():
        return folder
    return None


def list_file_ids(store: Path) -> Iterator[str]:
    if not store.is_dir():
        return
    with os.scandir(store) as entries:
        for entry in entries:
            if _FILE_ID.fullmatch(entry.name) and entry.is_dir():
                yield entry.name


def has_file(store: Path, file_id: str) -> bool:
    return any(list_objects(store, [file_id]))


def list_objects(store: Path, file_ids: Iterable[str]) -> Iterator[str]:
    for file_id in file_ids:
        try:
            paths = sorted((store / file_id).iterdir())
        except FileNotFoundError:
            continue
        for path in paths:
            name = f"{file_id}/{path.name}"
            if is_object(name):
                yield name


def is_object(name: str) -> bool:
    """An upload in progress (`gateway.files.object_writer`) is none, and neither is a file manager's `Thumbs.db`."""
    return bool(_OBJECT.fullmatch(name))


def read_chunks(path: Path) -> Iterator[bytes]:
    try:
        with path.open("rb") as file:
            yield from _read_stream(file)
    except PermissionError:
        raise
    except OSError as error:
        raise SourceDamaged from error


def _read_stream(stream: IO[bytes]) -> Iterator[bytes]:
    while chunk := stream.read(CHUNK):
        yield chunk
