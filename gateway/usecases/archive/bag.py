"""Writes bags (BagIt, RFC 8493) into a ZIP piece by piece. The manifests and the ZIP's directory come last, so a
download that breaks off is neither a ZIP nor a bag."""

from __future__ import annotations

import hashlib
import io
from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime
from typing import Any
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo


class _Buffer(io.RawIOBase):
    """It cannot seek, so `ZipFile` writes each size after its data."""

    def __init__(self) -> None:
        self._pieces: list[bytes] = []

    def write(self, data: Any) -> int:
        self._pieces.append(bytes(data))
        return len(data)

    def flush(self) -> None:
        """An abandoned `ZipFile` calls this even after the garbage collector has closed the buffer."""

    def take(self) -> bytes:
        taken = b"".join(self._pieces)
        self._pieces.clear()
        return taken


class ZipStream:
    def __init__(self, now: datetime) -> None:
        self._now = now
        self._buffer = _Buffer()
        self._zip = ZipFile(self._buffer, "w")

    def add(self, path: str, chunks: Iterable[bytes]) -> Iterator[bytes]:
        info = ZipInfo(path, self._now.timetuple()[:6])
        info.external_attr = 0o100644 << 16
        # Scans do not compress, but Java's `ZipInputStream` refuses stored entries whose size follows them.
        info.compress_type = ZIP_DEFLATED
        info.compress_level = 0
        with self._zip.open(info, "w") as entry:
            for chunk in chunks:
                entry.write(chunk)
                yield self._buffer.take()

    def finish(self) -> bytes:
        self._zip.close()
        return self._buffer.take()


class Bag:
    def __init__(self, stream: ZipStream, name: str) -> None:
        self._stream = stream
        self._name = name
        self._digests: dict[str, str] = {}
        self.size = 0

    @property
    def manifest(self) -> bytes:
        return _format_manifest(self._digests)

    @property
    def file_count(self) -> int:
        return len(self._digests)

    def add(self, path: str, chunks: Iterable[bytes]) -> Iterator[bytes]:
        return self._stream.add(f"{self._name}/data/{path}", self._measure(f"data/{path}", chunks))

    def finish(self, info: Mapping[str, str], other_tags: Mapping[str, bytes]) -> Iterator[bytes]:
        labels = {**info, "Payload-Oxum": f"{self.size}.{self.file_count}"}
        tags = {
            "bagit.txt": b"BagIt-Version: 1.0\nTag-File-Character-Encoding: UTF-8\n",
            "bag-info.txt": "".join(f"{key}: {' '.join(value.split())}\n" for key, value in labels.items()).encode(),
            "manifest-sha256.txt": self.manifest,
            **other_tags,
        }
        digests = {path: hashlib.sha256(content).hexdigest() for path, content in tags.items()}
        tags["tagmanifest-sha256.txt"] = _format_manifest(digests)
        for path, content in tags.items():
            yield from self._stream.add(f"{self._name}/{path}", [content])

    def _measure(self, path: str, chunks: Iterable[bytes]) -> Iterator[bytes]:
        digest = hashlib.sha256()
        for chunk in chunks:
            digest.update(chunk)
            self.size += len(chunk)
            yield chunk
        self._digests[path] = digest.hexdigest()


def _format_manifest(digests: Mapping[str, str]) -> bytes:
    return "".join(f"{digest}  {path}\n" for path, digest in digests.items()).encode()
