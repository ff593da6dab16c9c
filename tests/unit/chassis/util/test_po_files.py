"""The cache of parsed gettext files never changes what is read."""

from pathlib import Path

import pytest

from chassis.util import po_files


@pytest.fixture
def path(tmp_path: Path) -> Path:
    path = tmp_path / "texts.po"
    path.write_text('msgid "hall"\nmsgstr "大厅"\n', encoding="utf-8")
    return path


def test_a_file_is_parsed_once(path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    po_files.read_messages(path)
    monkeypatch.delattr(po_files, "_parse")
    assert po_files.read_messages(path) == {"hall": "大厅"}


def test_a_changed_file_is_parsed_again(path: Path) -> None:
    po_files.read_messages(path)
    path.write_text('msgid "hall"\nmsgstr "大廳"\n', encoding="utf-8")
    assert po_files.read_messages(path) == {"hall": "大廳"}


def test_a_half_written_cache_is_ignored(path: Path) -> None:
    po_files.read_messages(path)
    (cache,) = (path.parent / "__pycache__").iterdir()
    cache.write_bytes(cache.read_bytes()[:-5])
    assert po_files.read_messages(path) == {"hall": "大厅"}


def test_a_cache_that_cannot_be_written_is_no_error(path: Path) -> None:
    (path.parent / "__pycache__").touch()
    assert po_files.read_messages(path) == {"hall": "大厅"}
