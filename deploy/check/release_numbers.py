"""`python -m deploy.check.release_numbers` finds comments and texts that name a release of OneHall.

Whoever reads the services should not have to learn their history. Migrations and `cli/upgrade` are about history, and
may name releases. A release looks like any decimal number, so the words around it decide.

The manual describes today's product. Only `HISTORY_PAGES` may name an earlier release.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Collection, Iterator, Mapping
from pathlib import Path
from typing import Final

from deploy.check.references import read_files

FOLDERS: Final = ("services", "gateway", "chassis")
HISTORY_PAGES: Final = ("CHANGELOG.md", "upgrade.md", "compatibility.md", "releases.md")
"""The names of pages, in either language."""

_NUMBER: Final = re.compile(r"(?<![\w./:-])v?(?P<release>\d+\.\d+)(?:\.[\dx]+)?(?![\w%]|\.\d)", re.ASCII)
_LINE_BREAK: Final = re.compile(r"\s*\n\s*(?:(?:#|//|--|\*) )?")
_CONTEXT_LENGTH: Final = 80

_AFTER_RELEASE: Final = re.compile(
    r"\b(?:releases?|builds?|OneHall|upgraded?|upgrades|skew)"
    r"(?: (?:up|to|from|with|before|after|since|until|older|than|version))* $",
    re.IGNORECASE,
)
_AFTER_TIME_OR_DATA: Final = re.compile(
    r"\b(?:before|since|until|as of|as in|(?:new|added|removed|changed) in|(?:stored|saved|written|made) (?:by|for|in)"
    r"|(?:rows?|data|databases?|gateways?|clients?|pages?|cookies?|events?|cases|results|drafts|format) (?:of|from))"
    r" $",
    re.IGNORECASE,
)
_BEFORE_HISTORY: Final = re.compile(
    r" (?:(?:or|and) (?:older|earlier|later|newer)|(?:has |have )?(?:stored|saved|recorded|written|published)"
    r"|wrote|did|had|knew)\b| ?(?:版|之前|以前|之后|以后|起|升级|[及或]更[早高新])"
)
_AFTER_NAME: Final = re.compile(r"(?:[A-Z][\w+-]*|`[^`]+`) (?:version )?$")
"""The name of a protocol or a library, as in `OAuth 2.0`."""
_BEFORE_UNIT: Final = re.compile(r" (?:m?s|seconds?|minutes?|hours?|days?|[cm]m|pt|r?em|[kKMG]i?B|times|per|%)(?!\w)")


def find_release_numbers(files: Mapping[str, str], releases: Collection[str]) -> Iterator[str]:
    """Yield a line for each release that these files name. `files` has their texts by path."""
    for path, text in files.items():
        if "migrations" in path.split("/"):
            continue
        for number in _NUMBER.finditer(text):
            if number["release"] in releases and _is_release(number):
                line = text.count("\n", 0, number.start()) + 1
                yield f"{path}:{line}: names the release {number[0]}"


def _is_release(number: re.Match[str]) -> bool:
    start, end = number.span()
    before = _LINE_BREAK.sub(" ", number.string[max(0, start - _CONTEXT_LENGTH) : start])
    after = _LINE_BREAK.sub(" ", number.string[end : end + _CONTEXT_LENGTH])
    if _BEFORE_UNIT.match(after):
        return False
    if _AFTER_RELEASE.search(before) or _AFTER_TIME_OR_DATA.search(before):
        return True
    return bool(_BEFORE_HISTORY.match(after)) and not _AFTER_NAME.search(before)


def list_releases(root: Path) -> list[str]:
    return re.findall(r"^## (\d+\.\d+)", (root / "CHANGELOG.md").read_text("utf-8"), re.MULTILINE)


def read_sources(root: Path) -> dict[str, str]:
    sources = {}
    for folder in FOLDERS:
        for path, text in read_files(root / folder).items():
            sources[f"{folder}/{path}"] = text
    return sources


def read_manual(root: Path) -> dict[str, str]:
    pages = {}
    for page in sorted([*root.glob("*.md"), *root.glob("docs/**/*.md")]):
        if page.name not in HISTORY_PAGES:
            pages[page.relative_to(root).as_posix()] = page.read_text("utf-8")
    return pages


def find_history(root: Path) -> Iterator[str]:
    current, *earlier = list_releases(root)
    yield from find_release_numbers(read_sources(root), [current, *earlier])
    yield from find_release_numbers(read_manual(root), earlier)


if __name__ == "__main__":
    if found := list(find_history(Path())):
        advice = "Say what the stored value means, or convert it in a migration. History belongs in the changelog."
        sys.exit("\n".join([*found, advice]))
