"""`python -m deploy.check.version_skew` finds code for releases that can no longer run beside this one.

Such code has a comment that begins with `Version skew with <release>:`. So that none escapes, the check also finds
comments that speak of an older release without its number, or of its processes without that marker.
"""

from __future__ import annotations

import os
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from onehall.contracts.release import PREVIOUS, release_of

_ROOT: Final = Path(__file__).resolve().parents[2]
_FOLDERS: Final = ("chassis", "cli", "deploy", "gateway", "onehall", "services", "tests")
_SUFFIXES: Final = (".py", ".html", ".js", ".scss", ".sh", ".sql", ".yaml")
_WITHOUT_NUMBERS: Final = (
    # these are about upgrades in general, whichever release is the previous one
    "chassis/db/feature_gates.py",
    "chassis/db/version_skew.py",
    "chassis/migrate.py",
    "cli/commands/upgrade.py",
    "deploy/check/version_skew.py",
    "deploy/k8s/upgrade.sh",
    "deploy/offline/compose.sh",
    "gateway/web/static_files.py",
    "catalogue/backward_compatibility.py",
    "catalogue/validation/error_messages.py",
    # a migration is never deleted, and a test is deleted with its code
    "/migrations/",
    "tests/",
)
"""Parts of the paths in which only markers are checked."""


def _compile(phrase: str) -> re.Pattern[str]:
    """Compile a pattern whose spaces also match the line break in a comment."""
    return re.compile(phrase.replace(" ", r"\s[\s#/*-]*"), re.IGNORECASE)


_PROCESS: Final = "(?:gateway|replica|relay|process|`(?:cases|identity|notify|rating)`)"
_MARKER: Final = _compile(r"Version skew with (\d+\.\d+):")
_UNNAMED: Final = _compile(
    rf"\b(?:(?:previous|earlier|former|older|old) releases?\b|older (?:{_PROCESS}|service\b)|opened before an upgrade)"
)
_NAMED: Final = _compile(r"(?:releases?|with) (?:up to |before )?\d+\.\d+")
_OLD_PROCESS: Final = _compile(rf"(?:{_PROCESS}|service)(?:s|es)? of (?:release )?\d+\.\d+")
_NEARBY_LINES: Final = 2


def find_problems(path: str, text: str, previous: str) -> Iterator[str]:
    for marker in _MARKER.finditer(text):
        if release_of(marker[1]) < release_of(previous):
            yield (
                f"{path}:{_line(marker)}: only {previous} runs beside this release, and {marker[1]} does not."
                " Delete this code and its tests"
            )
    if any(part in path for part in _WITHOUT_NUMBERS):
        return
    for mention in _UNNAMED.finditer(text):
        if not _NAMED.search(_nearby_text(mention)):
            yield f"{path}:{_line(mention)}: say which release: `Version skew with X.Y:`, or `release X.Y` for its data"
    for mention in _OLD_PROCESS.finditer(text):
        if not _MARKER.search(_nearby_text(mention)):
            yield f"{path}:{_line(mention)}: begin a comment about a release's processes with `Version skew with X.Y:`"


def _line(match: re.Match[str]) -> int:
    return match.string.count("\n", 0, match.start()) + 1


def _nearby_text(match: re.Match[str]) -> str:
    line = _line(match)
    return "\n".join(match.string.split("\n")[max(line - 1 - _NEARBY_LINES, 0) : line + _NEARBY_LINES])


def _list_sources() -> Iterator[Path]:
    for top in _FOLDERS:
        for folder, subfolders, names in os.walk(_ROOT / top):
            subfolders[:] = [name for name in subfolders if name not in ("node_modules", "build", "packages")]
            yield from (Path(folder, name) for name in names if name.endswith(_SUFFIXES))


def main() -> None:
    problems: list[str] = []
    for file in sorted(_list_sources()):
        text = file.read_text(encoding="utf-8", errors="replace")
        problems += find_problems(file.relative_to(_ROOT).as_posix(), text, PREVIOUS)
    if problems:
        sys.exit("\n".join(problems))


if __name__ == "__main__":
    main()
