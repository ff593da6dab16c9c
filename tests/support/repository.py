"""The root of the repository, so that no test depends on how deep its own file lies."""

from __future__ import annotations

from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


def find_files(folder: str | Path, pattern: str) -> list[Path]:
    """Search a folder of the repository recursively. Finding nothing fails, because a rule over no files would pass."""
    found = sorted((ROOT / folder).rglob(pattern))
    assert found, f"{folder} has no {pattern}"
    return found
