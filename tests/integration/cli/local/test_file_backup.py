"""Backup of uploaded files while people upload and delete others."""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from contextlib import closing
from functools import partial
from pathlib import Path
from uuid import uuid4

import pytest

from cli.commands.backups.file_restore import FileRestore
from cli.local import database, file_backup
from cli.local.platform import Platform
from tests.support.servers.restorable import PART, SMALLER_PART


@pytest.fixture
def papers(servers: Platform, tmp_path: Path) -> Iterator[list[Path]]:
    """Four files that a department has uploaded with its bulletins, in the order of their names."""
    ids = sorted(str(uuid4()) for _ in range(4))
    row = "INSERT INTO bulletin_files VALUES (%s, %s, 'a', 'b', now(), 'part', 7, 'image/png', 'c')"
    administration = (servers.ports["database"], servers.secret["database"], "notify")
    with closing(database.connect(*administration)) as connection, connection, connection.cursor() as cursor:
        cursor.executemany(row, [(each, each) for each in ids])
    folders = [tmp_path / "files" / each for each in ids]
    for folder in folders:
        folder.mkdir(parents=True)
        (folder / PART).write_text("a paper")
    yield folders
    with closing(database.connect(*administration)) as connection, connection, connection.cursor() as cursor:
        cursor.execute("DELETE FROM bulletin_files WHERE id::text = ANY (%s)", [ids])


def test_backup_tolerates_files_changing_during_the_copy(servers, papers, tmp_path, monkeypatch) -> None:
    administration = (servers.ports["database"], servers.secret["database"])
    copy_one, copied = shutil.copy2, []

    def copy_while_people_work(source: Path, target: Path) -> None:
        if not copied:
            for folder in papers:
                if folder != source.parent:
                    # one is deleted, and each other one is replaced by a smaller one
                    (folder / PART).rename(folder / SMALLER_PART)
            gone.append(next(folder for folder in papers if folder != source.parent))
            shutil.rmtree(gone[0])
        copied.append(source)
        copy_one(source, target)

    gone: list[Path] = []
    monkeypatch.setattr(shutil, "copy2", copy_while_people_work)
    lost = file_backup.copy(tmp_path / "files", tmp_path / "copy", *administration).lost
    # other tests have files in these databases, and no folder for them
    assert set(lost) & {folder.name for folder in papers} == {gone[0].name}, "its row is there, so the operator is told"
    for folder in papers:
        assert folder in gone or len(list((tmp_path / "copy" / folder.name).iterdir())) == 1


def test_only_orphaned_files_are_set_aside(servers, papers, tmp_path) -> None:
    of_a_lost_case = tmp_path / "files" / str(uuid4())
    of_a_lost_case.mkdir()
    (of_a_lost_case / PART).touch()
    connect = partial(database.connect, servers.ports["database"], servers.secret["database"])
    FileRestore(tmp_path / "files", tmp_path / "aside").set_aside_unnamed(connect)
    assert (tmp_path / "aside/files" / of_a_lost_case.name / PART).exists()
    assert sorted((tmp_path / "files").iterdir()) == papers
