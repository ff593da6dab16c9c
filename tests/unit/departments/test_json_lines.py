"""Each line of JSON is written as a whole or not at all, even if the disk is full."""

from __future__ import annotations

import io
import os
from pathlib import Path

import pytest

from onehall.departments.lines import Lines

EVENT, NEXT = '{"subject":"事项"}', '{"subject":"next"}'


class Disk(io.FileIO):
    """A file on a disk with space for `room` more bytes."""

    room = 1_000_000

    def write(self, data: bytes) -> int:  # type: ignore[override]
        if data and not self.room:
            raise OSError(28, "No space left on device")
        count = super().write(bytes(data)[: self.room])
        self.room -= count
        return count


@pytest.fixture
def path(tmp_path: Path) -> Path:
    return tmp_path / "events.jsonl"


@pytest.mark.parametrize("mode", ["w", "a"])
@pytest.mark.parametrize("room", [0, 1, 12, len(EVENT.encode())])
def test_full_disk_leaves_no_partial_line(path: Path, mode: str, room: int) -> None:
    with Disk(path, mode) as file:
        lines = Lines(file, "utf-8")
        lines.write(EVENT)
        for _ in range(2):
            file.room = room
            with pytest.raises(OSError, match="No space"):
                lines.write(EVENT)
            assert path.read_text() == f"{EVENT}\n"
        file.room = 1_000
        lines.write(NEXT)
    assert path.read_text() == f"{EVENT}\n{NEXT}\n"


def test_output_appended_by_another_process_is_not_truncated(path: Path) -> None:
    class Shared(Disk):
        def tell(self) -> int:
            with path.open("a") as other:
                other.write("a log\n")
            return super().tell()

    with Shared(path, "a") as file:
        lines = Lines(file, "utf-8")
        file.room = 5
        with pytest.raises(OSError, match="No space"):
            lines.write(EVENT)
        file.room = 1_000
        lines.write(NEXT)
    assert path.read_text() == f"{EVENT[:5]}a log\n\n{NEXT}\n"


@pytest.mark.parametrize(
    ("left", "then"),
    [
        ("", f"{NEXT}\n"),
        (f"{EVENT}\n", f"{EVENT}\n{NEXT}\n"),
        (f"{EVENT}\n{EVENT[:9]}", f"{EVENT}\n{NEXT}\n"),
        (EVENT[:4], f"{NEXT}\n"),
        (EVENT, f"{EVENT}\n{NEXT}\n"),
        ("my notes", f"my notes\n{NEXT}\n"),
    ],
)
def test_partial_line_of_a_killed_process_is_removed(path: Path, left: str, then: str) -> None:
    path.write_text(left)
    with io.FileIO(path, "a") as file:
        Lines(file, "utf-8").write(NEXT)
    assert path.read_text() == then


def test_a_pipe_gets_the_same_lines() -> None:
    reading, writing = os.pipe()
    with io.FileIO(writing, "w") as file:
        lines = Lines(file, "utf-8")
        lines.write(EVENT)
        lines.write(NEXT)
    with open(reading, encoding="utf-8") as pipe:  # noqa: PTH123
        assert pipe.read() == f"{EVENT}\n{NEXT}\n"
