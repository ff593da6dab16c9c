"""Writes the checksums of the folder. They are written last, so a folder without them is not complete."""

from __future__ import annotations

import hashlib
from pathlib import Path

NAME = "SHA256SUMS"
END = "# end"
"""The last line. If the file was not copied to its end, the scripts notice it."""


def write(folder: Path) -> str:
    """Write the checksums of all files into a list, and return the checksum of this list."""
    files = sorted(file for file in folder.rglob("*") if file.is_file())
    lines = [f"{_digest(file)}  {file.relative_to(folder)}" for file in files]
    (folder / NAME).write_text("\n".join([*lines, END, ""]))
    return _digest(folder / NAME)


def _digest(file: Path) -> str:
    with file.open("rb") as content:
        return hashlib.file_digest(content, "sha256").hexdigest()
