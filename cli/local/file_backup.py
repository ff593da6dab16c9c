"""Backs up the uploaded files while the platform is in use, and compares them with the databases.

The files of the store are in folders that have their ids as names. A file is never changed, but people upload new ones
and delete others at any time.
"""

from __future__ import annotations

import os
import shutil
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from cli.commands.backups import queries
from cli.commands.backups.completeness import Completeness
from cli.commands.backups.inventory import Fact
from cli.commands.backups.sources import has_file
from cli.local import database


@dataclass(frozen=True, slots=True)
class CopiedFiles:
    needed: int = 0
    lost: tuple[str, ...] = ()
    """The ids of the files that the databases name and that the store has lost."""

    @property
    def completeness(self) -> Completeness:
        return Completeness(self.needed, len(self.lost))


def copy(files: Path, target: Path, port: int, password: str) -> CopiedFiles:
    """Copy the store, which may not exist, into a new folder. Leave out what is removed during the copy."""
    named = _whole(port, password)
    _copy_folder(files, target)
    named &= _whole(port, password)
    for id_ in named:
        # while a file was being copied, a smaller one may have taken its place
        if not has_file(target, id_) and has_file(files, id_):
            _copy_folder(files / id_, target / id_)
    return CopiedFiles(len(named), tuple(sorted(id_ for id_ in named if not has_file(target, id_))))


def _whole(port: int, password: str) -> set[str]:
    lines = queries.read_lines(partial(database.connect, port, password), queries.NEEDED_FILES)
    return {Fact.parse(line).id for line in lines}


def _copy_folder(source: Path, target: Path) -> None:
    for folder, _, names in os.walk(source, onerror=_raise_unless_gone):
        there = target / Path(folder).relative_to(source)
        there.mkdir(exist_ok=True)
        for name in names:
            with suppress(FileNotFoundError):
                shutil.copy2(Path(folder, name), there / name)


def _raise_unless_gone(error: OSError) -> None:
    if not isinstance(error, FileNotFoundError):
        raise error
