"""Every link in the documentation, and every mention of it in code, leads to a page and a heading that are there."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest

from deploy.check.markdown import FENCED, LINK, anchors
from tests.support.checks.markdown import files
from tests.support.repository import ROOT

COPIED = {"deploy/offline/README.md"}
"""Pages that are read in a folder of their own, which has the manual in `docs`, too."""

MENTION = re.compile(r"docs/(?<![\w/-]docs/)[\w/-]+(?:\.md(?:#[\w-]+)?|\.(?:png|py|mjs))?")
"""A pattern that begins with a literal is searched for many times faster than one that begins with a lookbehind."""


@cache
def anchors_of(page: Path) -> set[str]:
    return anchors(page.read_text())


def is_broken(page: Path, target: str) -> bool:
    path, _, anchor = target.partition("#")
    folder = ROOT if str(page.relative_to(ROOT)) in COPIED else page.parent
    found = (folder / path).resolve() if path else page
    return not found.exists() or bool(anchor and anchor not in anchors_of(found))


def broken_links(page: Path) -> Iterator[str]:
    for target in LINK.findall(FENCED.sub("", page.read_text())):
        if not re.match(r"[a-z]+:", target) and is_broken(page, target):
            yield target


@pytest.mark.parametrize("name", files("*.md"))
def test_no_link_is_broken(name: str) -> None:
    assert list(broken_links(ROOT / name)) == []


def test_docs_paths_mentioned_in_code_exist() -> None:
    names = files("*.py", "*.toml", "*.yml", "*.yaml", "*.example", "*.po", "*.sh")
    texts = {name: (ROOT / name).read_text() for name in names}
    mentions = {(name, mention) for name, text in texts.items() for mention in MENTION.findall(text)}
    assert len(mentions) > 10
    assert {(name, mention) for name, mention in mentions if is_broken(ROOT / "README.md", mention)} == set()
