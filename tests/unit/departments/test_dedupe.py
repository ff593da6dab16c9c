from __future__ import annotations

import sqlite3
from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path
from time import time

import pytest

from onehall.departments import BusError
from onehall.departments.dedupe import Dedupe, MemoryDedupe, SqliteDedupe, part_of


@pytest.fixture(params=["memory", "sqlite"])
def dedupe(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Dedupe]:
    if request.param == "memory":
        yield MemoryDedupe()
        return
    dedupe = SqliteDedupe(tmp_path / "handled")
    yield dedupe
    dedupe.close()


def test_an_event_is_known_after_it_was_added(dedupe: Dedupe) -> None:
    assert not dedupe.contains("cases", "1")
    dedupe.add("cases", "1")
    dedupe.add("cases", "1")
    assert dedupe.contains("cases", "1")


def test_the_same_id_of_another_source_is_another_event(dedupe: Dedupe) -> None:
    dedupe.add("cases", "1")
    assert not dedupe.contains("rating", "1")


def test_each_queue_has_to_handle_an_event(dedupe: Dedupe) -> None:
    first, second = (part_of(dedupe, queue) for queue in ("dept.civil-affairs.cases", "dept.civil-affairs.permits"))
    first.add("cases", "1")
    assert not second.contains("cases", "1")
    second.add("cases", "2")
    assert not first.contains("cases", "2")
    assert part_of(dedupe, "dept.civil-affairs.permits").contains("cases", "2")


def test_a_dead_letter_is_known_to_the_queue_that_it_came_from(dedupe: Dedupe) -> None:
    part_of(dedupe, "dept.civil-affairs.cases")
    for queue in ("dept.civil-affairs.cases", "dept.civil-affairs.permits"):
        part_of(dedupe, f"{queue}.dead").add("cases", queue)
        assert part_of(dedupe, queue).contains("cases", queue)


def test_custom_dedupe_store_is_still_supported() -> None:
    class Own:
        def contains(self, source: str, event_id: str) -> bool:
            return (source, event_id) == ("cases", "1")

        def add(self, source: str, event_id: str) -> None: ...

    assert part_of(Own(), "dept.civil-affairs.cases").contains("cases", "1")


def test_sqlite_file_is_compatible_with_earlier_versions_in_both_directions(tmp_path: Path) -> None:
    """As released in the commits 11ca28c, f795713 and 235fa0e."""
    released = sqlite3.connect(tmp_path / "handled", isolation_level=None)
    released.execute(
        "CREATE TABLE IF NOT EXISTS handled (source TEXT, id TEXT, at REAL NOT NULL, PRIMARY KEY (source, id))"
        " WITHOUT ROWID"
    )
    insert = "INSERT OR IGNORE INTO handled VALUES (?, ?, ?)"
    released.execute(insert, ("cases", "before", time()))
    dedupe = SqliteDedupe(tmp_path / "handled")
    first, second = (part_of(dedupe, f"dept.civil-affairs.{name}") for name in ("cases", "permits"))
    assert first.contains("cases", "before")
    assert not second.contains("cases", "before")
    first.add("cases", "now")
    released.execute(insert, ("cases", "beside", time()))
    assert first.contains("cases", "beside")
    known = released.execute("SELECT id FROM handled WHERE source = 'cases' ORDER BY id").fetchall()
    assert known == [("before",), ("beside",), ("now",)]
    released.close()
    dedupe.close()


def test_memory_is_bounded() -> None:
    dedupe = MemoryDedupe(limit=2)
    for event_id in ("1", "2", "1", "3"):
        dedupe.add("cases", event_id)
    assert [dedupe.contains("cases", event_id) for event_id in ("1", "2", "3")] == [True, False, True]


def test_a_file_outlives_its_process(tmp_path: Path) -> None:
    first = SqliteDedupe(tmp_path / "handled")
    first.add("cases", "1")
    first.close()
    second = SqliteDedupe(tmp_path / "handled")
    assert second.contains("cases", "1")
    second.close()


def test_sqlite_entries_expire(tmp_path: Path) -> None:
    for day, event_id in ((0, "old"), (60, "new")):
        dedupe = SqliteDedupe(tmp_path / "handled", timedelta(days=90), now=lambda day=day: day * 86_400.0)
        dedupe.add("cases", event_id)
        dedupe.close()
    dedupe = SqliteDedupe(tmp_path / "handled", timedelta(days=90), now=lambda: 100 * 86_400.0)
    assert not dedupe.contains("cases", "old")
    assert dedupe.contains("cases", "new")
    dedupe.close()


def test_the_folder_of_the_file_is_made(tmp_path: Path) -> None:
    dedupe = SqliteDedupe(tmp_path / "my-program" / "handled")
    dedupe.add("cases", "1")
    dedupe.close()


def test_a_file_that_cannot_be_used_is_named_in_one_line(tmp_path: Path) -> None:
    other = tmp_path / "notes"
    other.write_text("Call the hall about the permit of the new shop.\n" * 20)
    for path in (other, other / "handled", tmp_path):
        with pytest.raises(BusError, match=f"cannot be saved in {path}: "):
            SqliteDedupe(path)
