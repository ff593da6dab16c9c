"""Finds the links of a Markdown file, and the anchors to which links can point."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Final

FENCED: Final = re.compile(r"^( *)```.*?^\1```", re.DOTALL | re.MULTILINE)
LINK: Final = re.compile(r"\]\(([^)\s]+)\)")


def anchors(text: str) -> set[str]:
    """Return the anchors of the headings, as the usual tools generate them."""
    titles = re.findall(r"^#+ +(.+)$", text, re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", title).strip().lower().replace(" ", "-") for title in titles}


def linked_files(page: Path) -> list[Path]:
    """Return the targets of a page's relative links and pictures, in their order."""
    paths = [target.partition("#")[0] for target in LINK.findall(FENCED.sub("", page.read_text()))]
    return [(page.parent / path).resolve() for path in paths if path and not re.match(r"[a-z]+:", path)]
