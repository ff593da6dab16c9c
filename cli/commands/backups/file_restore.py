"""Restores files into a store that is a folder. Nothing is deleted or overwritten, and each step can be repeated.

Objects that the store already has stay in place, so a restore needs no room for a second copy of all files.
"""

from __future__ import annotations

import errno
import os
import shutil
from collections.abc import Collection, Iterator
from contextlib import suppress
from itertools import chain, zip_longest
from pathlib import Path
from typing import Final

import click

from chassis.util.durable_files import sync
from cli.commands.backups import queries
from cli.commands.backups.sources import Source, SourceDamaged, list_file_ids, list_objects, read_chunks
from cli.common.i18n import translate

ASIDE_PREFIX: Final = "before-restore-"
_NO_HARD_LINKS: Final = (errno.EXDEV, errno.EPERM, errno.ENOTSUP, errno.ENOSYS)


class FileRestore:
    def __init__(self, store: Path, aside: Path) -> None:
        """`aside` is this restore's folder for the previous data. Those of earlier restores are next to it."""
        self._store = store
        self._aside = aside / "files"

    def install(self, source: Source, rejected: Collection[str], *, allows_damage: bool) -> None:
        def add(name: str, chunks: Iterator[bytes]) -> None:
            if name not in rejected:
                self._install_object(name, chunks)

        self._store.mkdir(exist_ok=True)
        self.link_aside()
        if not source.visit(add) and not allows_damage:
            raise click.ClickException(translate("The archive or folder of files is missing, cut off or damaged."))
        # one flush for all, because millions of single ones would take hours
        os.sync()

    def link_aside(self) -> None:
        """Keep a hard link to every object. A restored or upgraded platform may delete one that the previous databases
        need, such as a document of an expired draft, or one that `onehall key reseal` has replaced."""
        for name in list_objects(self._store, list_file_ids(self._store)):
            link = self._aside / name
            link.parent.mkdir(parents=True, exist_ok=True)
            try:
                os.link(self._store / name, link)
            except FileExistsError:
                continue
            except OSError as error:
                if error.errno in _NO_HARD_LINKS:
                    return
                raise

    def _install_object(self, name: str, chunks: Iterator[bytes]) -> None:
        new = self._store / ".restoring"
        try:
            with new.open("wb") as file:
                file.writelines(chunks)
            if not _is_equal(new, self._store / name):
                self._replace(name, new)
        finally:
            new.unlink(missing_ok=True)

    def put_back(self, earlier: Path) -> None:
        """Return the files that a restore has set aside. Its databases may also name files that other restores have
        set aside, so those fill the gaps. `set_aside_unnamed` then removes the surplus."""
        self.link_aside()
        for folder in chain([earlier], sorted(earlier.parent.glob(f"{ASIDE_PREFIX}*"))):
            files = folder / "files"
            for name in list_objects(files, list_file_ids(files)):
                if folder == earlier or not (self._store / name).exists():
                    self._replace(name, files / name)

    def set_aside_unnamed(self, connect: queries.Connect) -> None:
        # a sixteenth of the ids at a time, because those of a large city do not fit into memory
        for prefix in {file_id[0] for file_id in list_file_ids(self._store)}:
            named = set(queries.read_lines(connect, queries.select_file_ids(prefix)))
            for file_id in list_file_ids(self._store):
                if file_id.startswith(prefix) and file_id not in named:
                    self._set_aside_file(file_id)

    def _set_aside_file(self, file_id: str) -> None:
        for path in list((self._store / file_id).iterdir()):
            self._set_aside(f"{file_id}/{path.name}")
        (self._store / file_id).rmdir()

    def _replace(self, name: str, new: Path) -> None:
        if (self._store / name).exists():
            self._set_aside(name)
        _move(new, self._store / name)

    def _set_aside(self, name: str) -> None:
        if (self._aside / name).exists():
            # the platform's own version is there, so this is a link to it or has come from a backup
            (self._store / name).unlink()
        else:
            _move(self._store / name, self._aside / name)


def _move(source: Path, target: Path) -> None:
    target.parent.mkdir(parents=True, exist_ok=True)
    if source.stat().st_dev == target.parent.stat().st_dev:
        source.rename(target)
        return
    partial = target.with_name(f".{target.name}")
    shutil.copy2(source, partial)
    sync(partial)
    partial.rename(target)
    source.unlink()


def _is_equal(new: Path, stored: Path) -> bool:
    with suppress(SourceDamaged):
        return all(ours == theirs for ours, theirs in zip_longest(read_chunks(new), read_chunks(stored)))
    return False
