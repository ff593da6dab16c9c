"""The object store for files: a folder, an S3 bucket, or anything else that `fsspec` opens. The names of objects are
our own, and never contain anything that a visitor has typed.

All objects of one file are under its id. An object is written once and never changed: S3 cannot append, so a resumed
upload has several objects. All calls block, so call them in a thread (`in_thread`).

An encrypted object has the id of its key at the end of its name, so `onehall key reseal` renames objects while they are
read. Lengths and positions are always those of the plaintext.
"""

from __future__ import annotations

import asyncio
import errno
import io
import os
import re
import shutil
import sys
import threading
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager, suppress
from datetime import datetime
from functools import partial
from pathlib import Path
from typing import IO, Any, Self
from uuid import uuid4

import fsspec
from botocore.exceptions import BotoCoreError
from fsspec.implementations.local import LocalFileSystem

from chassis.observability import dependency_health
from chassis.util import clock, durable_files
from gateway.files import lost_files
from gateway.files.encryption import DecryptingReader, FileKeys, ObjectDamaged, StoredObject
from gateway.files.object_writer import BLOCK, UNFINISHED, ObjectWriter
from gateway.files.settings import FileSettings
from onehall.contracts.errors import ServiceError, ServiceUnavailable
from onehall.contracts.files import MAX_BYTES

CHUNK = 256 * 1024
_THREADS = 8
_ID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
_PART = re.compile(r"[0-9]{12}-[0-9a-f]{16}")
_OBJECT = re.compile(rf"(?P<file_id>{_ID.pattern})/(?P<part>{_PART.pattern})(\.(?P<key_id>[0-9a-f]{{12}}))?")
_CLAIM_WAIT_SECONDS = 5.0
_ABANDONED_SECONDS = 24 * 3600
_PROBES = "health"
"""The prefix of the objects that health checks write. It sorts after the id of every file."""

STORE_ERRORS = (OSError, BotoCoreError)
"""The errors of a store that is down, full, or not set up. With S3, an `OSError` is a response of the server, and
`BotoCoreError` is everything else."""

Parts = Sequence[tuple[str, int]]
Reader = IO[bytes] | DecryptingReader

_POOL = ThreadPoolExecutor(_THREADS, thread_name_prefix="files")


class FileMissing(ServiceError):
    """A service knows the file, but the store has lost it."""


class ObjectMissing(FileNotFoundError):
    """The store responds and has other files, but not this object. Its argument is the id of the file."""


class StoreEmpty(FileNotFoundError):
    """The store responds, but has no files at all. Its argument is the id of the file that was asked for."""


def report_loss(error: Exception) -> None:
    """Report the file as lost if the error says so. The health check only writes, so it does not notice a loss."""
    if isinstance(error, ObjectMissing | StoreEmpty):
        lost_files.report(str(error), "missing")
    elif isinstance(error, ObjectDamaged):
        lost_files.report(str(error), "damaged")


async def in_thread[Result](function: Callable[..., Result], *arguments: Any) -> Result:
    """Run a function in a thread and return its result, so that a slow disk or S3 does not delay other requests. Files
    have a thread pool of their own, with a limited number of threads."""
    with dependency_health.timed(dependency_health.FILES, STORE_ERRORS):
        return await asyncio.get_running_loop().run_in_executor(_POOL, function, *arguments)


@contextmanager
def translate_store_errors() -> Iterator[None]:
    """A context manager for code that uses the store. If the store is down or full, the request fails with 503. If it
    has lost an object, waiting does not help, and `FileMissing` is raised."""
    missing = None
    try:
        with dependency_health.tracking(dependency_health.FILES, STORE_ERRORS):
            try:
                yield
            except ObjectMissing as error:
                # the store itself works
                missing = error
    except STORE_ERRORS as error:
        report_loss(error)
        raise ServiceUnavailable("files") from error
    if missing is not None:
        report_loss(missing)
        raise FileMissing from missing


class FileStore:
    """Reads and writes the objects in the store. `url` is `file:///folder` or `s3://bucket/prefix`, and `options` are
    those of the file system in `fsspec`."""

    def __init__(self, url: str, options: dict[str, Any] | None = None, *, keys: FileKeys) -> None:
        options = options or {}
        self._is_bucket = url.startswith("s3:")
        if self._is_bucket:
            # another store needs neither Amazon's client nor the time to load it
            from gateway.files.s3 import open_bucket

            self._system, root = open_bucket(url, options)
        else:
            self._system, root = fsspec.core.url_to_fs(url, **options)
        self._root = root.rstrip("/")
        self._is_local = isinstance(self._system, LocalFileSystem)
        self.keys = keys
        self._may_write = threading.Event()
        self._may_write.set()

    @classmethod
    def of(cls, settings: FileSettings) -> Self:
        keys = (key.get_secret_value() for key in (settings.files_key, settings.other_files_key) if key)
        return cls(settings.files_url, settings.files_options, keys=FileKeys(*keys))

    def hold_writes(self) -> None:
        """Write no private file until `cases` has checked and recorded the key."""
        self._may_write.clear()

    def allow_writes(self) -> None:
        self._may_write.set()

    def create(self, file_id: str, part: str, is_public: bool = False) -> ObjectWriter:
        """Return a new object, open for writing. A public one stays plain, so that anonymous range requests are
        cheap."""
        return self._create(self._name_new(file_id, part, is_public))

    def write(self, file_id: str, part: str, content: bytes, is_public: bool = False) -> None:
        self.write_object(self._name_new(file_id, part, is_public), content)

    def _name_new(self, file_id: str, part: str, is_public: bool) -> StoredObject:
        if not is_public and not self._may_write.wait(_CLAIM_WAIT_SECONDS):
            raise ServiceUnavailable("cases")
        return StoredObject(file_id, part, None if is_public else self.keys.ids[0])

    def _create(self, stored: StoredObject) -> ObjectWriter:
        return ObjectWriter(self._system, self._path(stored), self.keys.encryptor(stored))

    def discard(self, created: ObjectWriter, file_id: str, part: str, *, is_unavailable: bool) -> None:
        """Discard an object that `create` has returned and that is not completely written. With `is_unavailable`, the
        store has just failed."""
        created.abort(is_unavailable=is_unavailable)
        if not is_unavailable:
            self.remove_part(file_id, part)

    def read(self, file_id: str, part: str) -> bytes | None:
        """Return the bytes of one small object, or None if there is none."""
        try:
            return self._under_any_name(self.read_object, file_id, part)
        except FileNotFoundError:
            return None

    def _under_any_name[Result](self, use: Callable[[StoredObject], Result], file_id: str, part: str) -> Result:
        key_ids = [*self.keys.ids, None]
        # twice, because the object may just be moving to a name that was tried already
        for key_id in key_ids * 2:
            try:
                return use(StoredObject(file_id, part, key_id))
            except FileNotFoundError:
                self._system.invalidate_cache()
        raise FileNotFoundError(file_id)

    def require(self, file_id: str, part: str) -> bytes:
        """Return the bytes of one small object that has to be there."""
        content = self.read(file_id, part)
        if content is None:
            raise self._not_found(file_id)
        return content

    def _not_found(self, file_id: str) -> FileNotFoundError:
        """Return the error for a missing object. If the whole store is empty, this is not `ObjectMissing`: more likely,
        a disk is not mounted or a setting is wrong."""
        if self._is_local:
            with os.scandir(self._root) as entries:
                has_files = next(entries, None) is not None
        elif self._is_bucket:
            first = self._system.find_first(self._root)
            has_files = first is not None and not first.startswith(f"{_PROBES}/")
        else:
            has_files = self._system.exists(self._root)
        return ObjectMissing(file_id) if has_files else StoreEmpty(file_id)

    def keep_only(self, file_id: str, part: str) -> None:
        """Remove all objects of a file except this one."""
        _require(_PART, part)
        self._remove_where(file_id, lambda each: each != part)

    def remove_part(self, file_id: str, part: str) -> None:
        _require(_PART, part)
        self._remove_where(file_id, lambda each: each == part)

    def remove(self, file_id: str) -> None:
        """Remove a file with all its objects. If there are none, this is no error."""
        self._remove_where(file_id, lambda _: True)
        if self._is_local:
            with suppress(FileNotFoundError):
                Path(self._folder(file_id)).rmdir()

    def _remove_where(self, file_id: str, is_unwanted: Callable[[str], bool]) -> None:
        # the second round finds what re-encryption has renamed during the first
        for _ in range(2):
            # one at a time: S3's call for several objects needs a checksum, and each vendor expects another one
            for path in self._list_paths(file_id):
                if is_unwanted(path.rpartition("/")[2].partition(".")[0]):
                    with suppress(FileNotFoundError):
                        self._system.rm_file(path)

    def _list_paths(self, file_id: str) -> list[str]:
        folder = self._folder(file_id)
        if not self._is_local:
            return list(self._system.iterate(folder) if self._is_bucket else self._system.find(folder))
        try:
            # `find` would take a folder that it may not read for an empty one
            return [f"{folder}/{path.name}" for path in Path(folder).iterdir()]
        except FileNotFoundError:
            return []

    def open(self, file_id: str, parts: Parts) -> io.BufferedReader:
        """Return a file that may consist of several objects, open for reading and seeking. Encrypted objects are
        decrypted into memory, because their format cannot seek."""
        decrypted: dict[str, bytes] = {}

        def open_part(part: str) -> Reader:
            if part not in decrypted:
                reader = self._open_part(file_id, part)
                if not isinstance(reader, DecryptingReader):
                    return reader
                decrypted[part] = _read_all(reader)
            return io.BytesIO(decrypted[part])

        return self._join(file_id, parts, open_part)

    def chunks(self, file_id: str, parts: Parts, start: int = 0, stop: int = sys.maxsize) -> Iterator[bytes]:
        """Yield the bytes of a file from the position `start` up to `stop`, or to the end of the file."""
        with self._join(file_id, parts, partial(self._open_part, file_id)) as reader:
            reader.seek(start)
            while chunk := reader.read(min(CHUNK, stop - start)):
                start += len(chunk)
                yield chunk

    def _join(self, file_id: str, parts: Parts, open_part: Callable[[str], Reader]) -> io.BufferedReader:
        return io.BufferedReader(_Joined(_require(_ID, file_id), parts, open_part, self._not_found), CHUNK)

    def _open_part(self, file_id: str, part: str) -> Reader:
        return self._under_any_name(self._open_object, file_id, part)

    def _open_object(self, stored: StoredObject) -> Reader:
        # by default, the cache of a remote file would hold the whole object
        return self._decrypt(
            stored, self._system.open(self._path(stored), "rb", block_size=BLOCK, cache_type="readahead")
        )

    def _decrypt(self, stored: StoredObject, source: IO[bytes]) -> Reader:
        decryptor = self.keys.decryptor(stored)
        return DecryptingReader(source, decryptor, stored.file_id) if decryptor else source

    def check_health(self) -> None:
        """Test the store. Raise one of the errors in `STORE_ERRORS` if nothing can be written now."""
        if self._is_bucket:
            # some stores would create a mistyped bucket for the probe
            self._system.find_first(self._root)
        if not self._is_local:
            probe = f"{self._root}/{_PROBES}/{uuid4()}"
            self._system.pipe_file(probe, b"ok")
            self._system.rm_file(probe)
            return
        if not Path(self._root).is_dir():
            durable_files.make_folder(Path(self._root))
        if not os.access(self._root, os.W_OK):
            raise PermissionError(errno.EACCES, "the folder cannot be written to")
        if shutil.disk_usage(self._root).free < MAX_BYTES:
            raise OSError(errno.ENOSPC, "the disk has no room for one more large file")

    # Objects under their exact names, for re-encryption

    def list_objects(self) -> Iterator[StoredObject]:
        """Yield all objects, without holding their names in memory."""
        for path in self._walk():
            if found := _OBJECT.fullmatch(path.removeprefix(f"{self._root}/")):
                yield StoredObject(**found.groupdict())

    def list_file_ids(self, prefix: str) -> set[str]:
        """Return the ids that begin with `prefix` and have an object, even an unfinished one."""
        ids = set()
        for path in self._walk(prefix):
            file_id, _, name = path.removeprefix(f"{self._root}/").partition("/")
            if name and _ID.fullmatch(file_id) and file_id.startswith(prefix):
                ids.add(file_id)
        return ids

    def find_last_write(self, file_id: str) -> datetime | None:
        times = []
        for path in self._list_paths(file_id):
            with suppress(FileNotFoundError):
                times.append(self._system.modified(path))
        return max(times, default=None)

    def has_file(self, file_id: str) -> bool:
        return bool(self._list_paths(file_id))

    def size_of(self, stored: StoredObject) -> int | None:
        try:
            return int(self._system.size(self._path(stored)))
        except FileNotFoundError:
            return None

    def read_object(self, stored: StoredObject) -> bytes:
        return _read_all(self._decrypt(stored, io.BytesIO(self._system.cat_file(self._path(stored)))))

    def write_object(self, stored: StoredObject, content: bytes) -> None:
        writer = self._create(stored)
        try:
            for start in range(0, len(content), BLOCK):
                writer.write(content[start : start + BLOCK])
            writer.close()
        except BaseException as error:
            writer.abort(is_unavailable=isinstance(error, STORE_ERRORS))
            raise

    def make_durable(self, stored: StoredObject) -> None:
        """Sync an object whose writer may have been killed before it did. A bucket needs no sync."""
        if self._is_local:
            file = Path(self._path(stored))
            durable_files.sync(file)
            durable_files.sync(file.parent)

    def remove_object(self, stored: StoredObject) -> None:
        with suppress(FileNotFoundError):
            self._system.rm_file(self._path(stored))

    def remove_abandoned(self) -> None:
        """Remove what killed processes have left unfinished on a disk."""
        for path in self._walk() if self._is_local else ():
            with suppress(FileNotFoundError):
                if (
                    path.endswith(UNFINISHED)
                    and Path(path).stat().st_mtime < clock.now().timestamp() - _ABANDONED_SECONDS
                ):
                    Path(path).unlink()

    def _walk(self, prefix: str = "") -> Iterator[str]:
        if not self._is_local:
            yield from self._system.iterate(self._root, prefix) if self._is_bucket else self._system.find(self._root)
            return
        with os.scandir(self._root) as entries:
            for entry in entries:
                if entry.name.startswith(prefix) and _ID.fullmatch(entry.name):
                    yield from self._list_paths(entry.name)

    def _path(self, stored: StoredObject) -> str:
        _require(_PART, stored.part)
        return f"{self._root}/{_require(_OBJECT, stored.name)}"

    def _folder(self, file_id: str) -> str:
        return f"{self._root}/{_require(_ID, file_id)}"


class _BrokenResponse(ConnectionError):
    pass


class _Joined(io.RawIOBase):
    """Several objects that are read as one file. Only one of them is open at a time."""

    def __init__(
        self, file_id: str, parts: Parts, open_part: Callable[[str], Reader], not_found: Callable[[str], OSError]
    ) -> None:
        self._file_id = file_id
        self._open_part = open_part
        self._not_found = not_found
        self._parts: list[tuple[int, int, str]] = []
        end = 0
        for name, length in parts:
            self._parts.append((end, end + length, _require(_PART, name)))
            end += length
        self._length = end
        self._position = 0
        self._open: tuple[str, Reader] | None = None

    def readable(self) -> bool:
        return True

    def seekable(self) -> bool:
        return True

    def tell(self) -> int:
        return self._position

    def seek(self, offset: int, whence: int = io.SEEK_SET) -> int:
        start = {io.SEEK_SET: 0, io.SEEK_CUR: self._position, io.SEEK_END: self._length}[whence]
        if start + offset < 0:
            # other files raise this, too. The reader of ZIP files relies on it: it seeks back further than a short file
            # is long
            raise OSError(errno.EINVAL, "before the beginning")
        self._position = start + offset
        return self._position

    def readinto(self, buffer: Any) -> int:
        for begin, end, part in self._parts:
            if begin <= self._position < end:
                try:
                    read = self._read(part, self._position - begin, min(len(buffer), end - self._position))
                except FileNotFoundError as error:
                    raise self._not_found(self._file_id) from error
                if not read:
                    raise ObjectDamaged(self._file_id)
                buffer[: len(read)] = read
                self._position += len(read)
                return len(read)
        return 0

    def _read(self, part: str, start: int, size: int) -> bytes:
        """Read from one object. Retry once if it was renamed while it was open, or if the connection to the store ends
        in the middle of a response."""
        try:
            return self._read_once(part, start, size)
        except FileNotFoundError, _BrokenResponse:
            return self._read_once(part, start, size)

    def _read_once(self, part: str, start: int, size: int) -> bytes:
        try:
            if self._open is None or self._open[0] != part:
                self._close_part()
                self._open = (part, self._open_part(part))
            self._open[1].seek(start)
            return self._open[1].read(size)
        except STORE_ERRORS:
            self._close_part()
            raise
        except Exception as error:
            # `s3fs` passes on what the HTTP client below it raises
            raise _BrokenResponse("the store does not send an object to its end") from error

    def _close_part(self) -> None:
        if self._open is not None:
            self._open[1].close()
            self._open = None

    def close(self) -> None:
        self._close_part()
        super().close()


def _read_all(reader: Reader) -> bytes:
    with closing(reader), io.BytesIO() as content:
        while piece := reader.read(CHUNK):
            content.write(piece)
        return content.getvalue()


def _require(pattern: re.Pattern[str], name: str) -> str:
    """Return the name of an object, or raise an error if it does not have the form of our own names. This is the last
    check before the disk."""
    if not pattern.fullmatch(name):
        raise ValueError("no name of ours")
    return name
