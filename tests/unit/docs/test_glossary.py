"""The engineers' English pages use the technical terms of the glossary."""

from __future__ import annotations

import re

from deploy.check.markdown import FENCED
from tests.support.checks.markdown import files
from tests.support.repository import ROOT

GLOSSARY = "docs/glossary.md"
WORDS = "docs/develop/words.md"
EXEMPT = (GLOSSARY, WORDS, "docs/staff/", "docs/editors/")
"""The lists of words themselves, and the pages that use the words of the user interface."""

CODE_OR_LINK_TARGET = re.compile(r"`[^`]+`|\]\([^)]+\)")


def banned_words() -> list[str]:
    table = (ROOT / WORDS).read_text().partition("\n## Technical terms\n")[2]
    _header, *cells = re.findall(r"\| ([^|\n]+) \|$", table, re.MULTILINE)
    return [word for cell in cells for word in cell.split(", ")]


def prose(name: str) -> str:
    text = FENCED.sub("", (ROOT / name).read_text())
    return " ".join(CODE_OR_LINK_TARGET.sub("…", text).split())


def test_no_page_uses_a_banned_word() -> None:
    assert "anew" in banned_words()
    banned = re.compile(rf"\b(?:{'|'.join(map(re.escape, banned_words()))})\b", re.IGNORECASE)
    pages = [name for name in files("*.md") if "zh-Hans" not in name and not name.startswith(EXEMPT)]
    assert [f"{name}: {word}" for name in pages for word in banned.findall(prose(name))] == []
