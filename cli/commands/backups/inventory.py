"""The inventory of a backup: one line for each fact that its list, its files and its databases give.

A line begins with the id of a file, so `sort` brings the facts about a file together. Thus a check of millions of files
needs little memory, and with Compose the facts can come from different containers.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Iterator
from contextlib import suppress
from enum import StrEnum
from pathlib import Path
from typing import IO, Final, NamedTuple, Self

from cli.commands.backups.sources import Source, SourceDamaged, read_chunks

LIST: Final = "files.list"


class Kind(StrEnum):
    LISTED = "listed"
    """The backup had this object when it was made."""
    FOUND = "found"
    """The backup has this object now."""
    STORED = "stored"
    """The platform has an object of the same name."""
    NAMED = "named"
    """A database of the backup needs this file. `name` is the number of its case, if it has one."""
    BROKEN = "broken"
    """The archive or folder cannot be read completely."""
    UNDECRYPTABLE = "undecryptable"
    FORM = "form"
    UNREADABLE_FORM = "unreadable-form"
    TEXT = "text"
    """`name` is its column, and `value` has the row's key and the ciphertext."""
    UNREADABLE_TEXTS = "unreadable-texts"
    TEXTS = "texts"
    CASES = "cases"
    FORMS = "forms"
    INVALID = "invalid"
    """A damaged line of the list."""


class Fact(NamedTuple):
    id: str
    kind: Kind
    name: str = ""
    size: int = 0
    """Bytes, or the number of cases, forms or texts."""
    value: str = ""
    """The SHA-256 of an object, or the ciphertext of a form."""

    def to_line(self) -> str:
        return "|".join(map(str, self)) + "\n"

    @classmethod
    def parse(cls, line: str) -> Self:
        try:
            id_, kind, name, size, value = line.rstrip("\r\n").split("|")
            return cls(id_, Kind(kind), name, int(size), value)
        except ValueError:
            return cls("", Kind.INVALID)


def write_list(source: Source, output: IO[str]) -> bool:
    """Read a new backup back, and list its objects. Return whether it is whole."""

    def add(name: str, chunks: Iterator[bytes]) -> None:
        output.write(measure(Kind.LISTED, name, chunks).to_line())

    return source.visit(add)


def scan(source: Source, store: Path, output: IO[str]) -> None:
    def add(name: str, chunks: Iterator[bytes]) -> None:
        output.write(measure(Kind.FOUND, name, chunks).to_line())
        with suppress(SourceDamaged):
            output.write(measure(Kind.STORED, name, read_chunks(store / name)).to_line())

    if not source.visit(add):
        output.write(Fact("", Kind.BROKEN).to_line())


def measure(kind: Kind, name: str, chunks: Iterable[bytes]) -> Fact:
    digest = hashlib.sha256()
    size = 0
    for chunk in chunks:
        digest.update(chunk)
        size += len(chunk)
    file_id, _, part = name.partition("/")
    return Fact(file_id, kind, part, size, digest.hexdigest())
