"""The archive of a backup's files, and the checks before a restore."""

from __future__ import annotations

import errno
import io
import os
import re
import shutil
import subprocess
import tracemalloc
from pathlib import Path
from unittest.mock import Mock
from uuid import UUID

import click
import pytest

from cli.commands.backups import decryption, inventory, sources
from cli.commands.backups.file_restore import FileRestore
from cli.commands.backups.inventory import Fact, Kind
from cli.commands.backups.sources import Archive, Folder, Source, write_archive
from cli.commands.backups.verification import Verification
from gateway.files import store as file_store
from gateway.files.encryption import FileKeys
from gateway.files.store import FileStore
from tests.support.servers.restorable import PART, SMALLER_PART

IDS = [str(UUID(int=number)) for number in range(3)]


def pack(store: Path, content: bytes) -> bytes:
    for file_id in IDS:
        (store / file_id).mkdir(parents=True)
        (store / file_id / PART).write_bytes(content)
    output = io.BytesIO()
    write_archive(store, IDS, output)
    return output.getvalue()


def list_lines(source: Source) -> list[str]:
    output = io.StringIO()
    inventory.write_list(source, output)
    return sorted(output.getvalue().splitlines())


def test_the_archive_is_not_compressed_and_the_command_of_0_8_unpacks_it(tmp_path: Path) -> None:
    archive = pack(tmp_path / "store", bytes(100_001))
    assert len(archive) > 300_000
    subprocess.run(["tar", "xzi", "-C", tmp_path], input=archive, check=True)
    assert (
        list_lines(Folder(tmp_path))
        == list_lines(Folder(tmp_path / "store"))
        == list_lines(Archive(io.BytesIO(archive)))
    )


def test_an_archive_without_files_is_whole_but_an_empty_one_is_not(tmp_path: Path) -> None:
    output = io.BytesIO()
    write_archive(tmp_path, IDS, output)
    assert inventory.write_list(Archive(io.BytesIO(output.getvalue())), io.StringIO())
    assert not inventory.write_list(Archive(io.BytesIO()), io.StringIO())


def test_an_archive_that_has_an_object_only_as_a_hard_link_is_not_whole(tmp_path: Path) -> None:
    pack(tmp_path, b"a paper")
    aside = tmp_path / ".restore/before-restore-1"
    FileRestore(tmp_path, aside).install(Folder(tmp_path / "empty"), (), allows_damage=False)

    def is_whole(*names: str) -> bool:
        archive = subprocess.check_output(["tar", "cz", "-C", tmp_path, *names])
        return inventory.write_list(Archive(io.BytesIO(archive)), io.StringIO())

    assert is_whole(*IDS, ".restore")
    assert not is_whole(".restore", *IDS)


def test_a_damaged_byte_costs_at_most_one_file(tmp_path: Path) -> None:
    archive = pack(tmp_path, b"a paper")
    whole = set(list_lines(Folder(tmp_path)))
    for position in range(len(archive) // 3):
        damaged = bytearray(archive)
        damaged[position] ^= 0xFF
        assert len(whole & set(list_lines(Archive(io.BytesIO(damaged))))) >= 2, position


def test_memory_does_not_grow_with_the_size_of_a_file(tmp_path: Path) -> None:
    key = "A" * 43
    store = FileStore((tmp_path / "store").as_uri(), keys=FileKeys(key))
    store.write(IDS[0], PART, os.urandom(20_000_000))
    facts = io.StringIO()
    tracemalloc.start()
    try:
        with (tmp_path / "archive").open("w+b") as archive:
            write_archive(tmp_path / "store", IDS, archive)
            for source in (Archive(archive), Folder(tmp_path / "store")):
                archive.seek(0)
                inventory.scan(source, tmp_path / "store", facts)
                archive.seek(0)
                decryption.decrypt_files(source, {"ONEHALL_FILES_KEY": key}, facts)
                archive.seek(0)
                FileRestore(tmp_path / "new", tmp_path / "aside").install(source, (), allows_damage=False)
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert peak < 3_000_000
    assert [Fact.parse(line).kind for line in facts.getvalue().splitlines()] == ["found", "stored", "found"] * 2
    assert list_lines(Folder(tmp_path / "new")) == list_lines(Folder(tmp_path / "store"))


def verify(*facts: Fact) -> Verification:
    verification = Verification(print, has_list=False, is_store_elsewhere=False)
    verification.read(sorted(fact.to_line() for fact in facts))
    return verification


def test_only_files_that_the_platform_lacks_need_space(tmp_path: Path) -> None:
    huge = Fact(IDS[0], Kind.FOUND, PART, shutil.disk_usage(tmp_path).total, "digest")
    with pytest.raises(click.ClickException, match="MB of free space"):
        verify(huge).require_restorable(tmp_path, allows_damage=True)
    verify(huge, huge._replace(kind=Kind.STORED)).require_restorable(tmp_path, allows_damage=False)


@pytest.mark.parametrize(
    ("needed", "missing", "is_damaged"),
    [(0, 0, False), (1, 1, True), (2, 1, False), (5, 4, True), (30, 10, False), (100, 11, True), (110, 11, False)],
)
def test_a_backup_may_lack_a_few_files_but_not_many(needed: int, missing: int, is_damaged: bool) -> None:
    ids = [str(UUID(int=number)) for number in range(needed)]
    named = [Fact(file_id, Kind.NAMED) for file_id in ids]
    found = [Fact(file_id, Kind.FOUND, PART) for file_id in ids[missing:]]
    assert verify(*named, *found).is_damaged is is_damaged


def test_a_backup_takes_the_names_that_the_store_reads() -> None:
    assert sources._OBJECT.pattern == re.sub(r"\(\?P<\w+>(.*?)\)(?=[/()])", r"\1", file_store._OBJECT.pattern)


def test_a_file_managers_file_on_the_list_of_0_9_is_not_missed() -> None:
    assert not verify(Fact(IDS[0], Kind.LISTED, "Thumbs.db", 1, "digest")).is_damaged


def test_a_broken_archive_without_a_list_replaces_no_file() -> None:
    versions = (Fact(IDS[0], Kind.FOUND, PART, 1, "one"), Fact(IDS[0], Kind.STORED, PART, 1, "another"))
    assert verify(*versions).rejected == set()
    assert verify(*versions, Fact("", Kind.BROKEN)).rejected == {f"{IDS[0]}/{PART}"}


def test_an_undo_returns_files_that_the_restored_platform_has_deleted(tmp_path: Path) -> None:
    """In an older backup, the documents of a later case still belong to a draft, which then expires."""
    store = tmp_path / "store"
    archive = pack(store, b"a paper")
    (store / IDS[0] / SMALLER_PART).write_text("in no backup")
    before = list_lines(Folder(store))
    FileRestore(store, tmp_path / "before-restore-1").install(Archive(io.BytesIO(archive)), (), allows_damage=False)
    shutil.rmtree(store / IDS[0])
    FileRestore(store, tmp_path / "before-restore-2").put_back(tmp_path / "before-restore-1")
    assert list_lines(Folder(store)) == before


def test_a_disk_without_hard_links_is_restored_and_undone(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(os, "link", Mock(side_effect=OSError(errno.EXDEV, "Invalid cross-device link")))
    store = tmp_path / "store"
    archive = pack(store, b"a paper")
    changed = store / IDS[0] / PART
    changed.write_text("changed since")
    FileRestore(store, tmp_path / "before-restore-1").install(Archive(io.BytesIO(archive)), (), allows_damage=False)
    assert changed.read_text() == "a paper"
    FileRestore(store, tmp_path / "before-restore-2").put_back(tmp_path / "before-restore-1")
    assert changed.read_text() == "changed since"
