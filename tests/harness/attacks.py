"""`python -m tests.harness.attacks WORD …` lists the attacks and wrong inputs with these words, and their tests.

The tests are marked with their rows in tests/attacks.md (`attack`) and tests/bad_inputs.md (`bad_input`).
"""

from __future__ import annotations

import ast
import re
import sys
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path

from tests.support.repository import ROOT, find_files

PAGES = {"attack": ROOT / "tests/attacks.md", "bad_input": ROOT / "tests/bad_inputs.md"}
LINK = re.compile(r"\[([^]]+)\]\([^)]+\)")
ROW = re.compile(r"^\| (.+?) \| .* \|$", re.MULTILINE)


def rows(kind: str) -> list[str]:
    """Return the first cells of the page's tables that have an attack or an input in them, without links."""
    tables = re.split(r"\n\n", PAGES[kind].read_text())
    cells = [ROW.findall(table) for table in tables if table.startswith(f"| {kind.removeprefix('bad_')} |")]
    return [LINK.sub(r"\1", cell) for table in cells for cell in table[1:]]


def _marks(file: Path) -> Iterator[tuple[str, str, str]]:
    text = file.read_text()
    if not any(f"@pytest.mark.{kind}(" in text for kind in PAGES):
        return
    for function in ast.parse(text).body:
        for mark in getattr(function, "decorator_list", []):
            match mark:
                case ast.Call(func=ast.Attribute(attr=kind), args=[ast.Constant(value=str(row))]) if kind in PAGES:
                    yield kind, row, f"{file.relative_to(ROOT)}::{function.name}"


def marked() -> dict[tuple[str, str], list[str]]:
    """Return the marked tests by the kind and the row of their marks."""
    tests = defaultdict(list)
    for file in find_files("tests", "test_*.py"):
        for kind, row, test in _marks(file):
            tests[kind, row].append(test)
    return tests


def main(words: list[str]) -> None:
    tests = marked()
    for kind in PAGES:
        for row in rows(kind):
            if all(word.lower() in row.lower() for word in words):
                print(row, *tests[kind, row], sep="\n    ")


if __name__ == "__main__":
    main(sys.argv[1:])
