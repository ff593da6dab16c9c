"""Build stamps: they record a hash of the files from which something was built, so that it is rebuilt when they have
changed."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class BuildStamp:
    """The record of the files from which something was built, such as the virtual environment.

    `file` holds the record. Each of the `sources` is a file or a folder. In a folder, only the files directly in it
    count.
    """

    file: Path
    sources: tuple[str, ...]

    def is_current(self) -> bool:
        return self.file.exists() and self.file.read_text() == self._state()

    def is_moved(self) -> bool:
        """Return whether the record was made in another folder, because the checkout was moved or copied since then."""
        return self.file.exists() and not self.file.read_text().startswith(f"{Path.cwd()} ")

    def save(self) -> None:
        self.file.write_text(self._state())

    def _state(self) -> str:
        digest = hashlib.sha256()
        for file in self._files():
            digest.update(f"{file} {file.stat().st_size}\n".encode() + file.read_bytes())
        return f"{Path.cwd()} {digest.hexdigest()}"

    def _files(self) -> Iterator[Path]:
        for source in map(Path, self.sources):
            yield from sorted(filter(Path.is_file, source.iterdir())) if source.is_dir() else [source]
