"""What the manual tells clients and seal adapters to import exists (docs/integrate/compatibility.md)."""

from __future__ import annotations

import ast
import re
import sys
from collections.abc import Iterator
from importlib import import_module
from pathlib import Path

from tests.support.repository import ROOT

PAGE = ROOT / "docs/integrate/compatibility.md"
PUBLIC = ("onehall",)
INTERNAL = ("chassis", "cli", "gateway", "services")

Import = tuple[str, str | None]


def imports(source: str) -> Iterator[Import]:
    """Yield each module that the source imports, with the imported name if there is one."""
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Import):
            yield from ((alias.name, None) for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            yield from ((str(node.module), alias.name) for alias in node.names)


def imports_of(*pages: Path) -> set[Import]:
    examples = (
        found
        for page in pages
        for found in re.findall(r"^```python\n(.*?)^```", page.read_text(), re.DOTALL | re.MULTILINE)
    )
    return {found for example in examples for found in imports(example)}


def within(packages: tuple[str, ...], found: set[Import]) -> set[Import]:
    return {(module, name) for module, name in found if module.partition(".")[0] in packages}


def test_every_documented_import_exists():
    documented = within((*PUBLIC, *INTERNAL), imports_of(*(ROOT / "docs").rglob("*.md"))) | imports_of(PAGE)
    assert documented >= {("onehall", "Subscriber"), ("gateway.official_seals.service", "Sealed")}
    assert [
        (module, name) for module, name in documented if not hasattr(import_module(module), name or "__name__")
    ] == []


def test_the_guides_import_only_what_is_public():
    # this recipe's example is a module of the gateway itself
    guides = set((ROOT / "docs").rglob("*.md")) - {ROOT / "docs/develop/recipes/pages.md"}
    assert within(INTERNAL, imports_of(*guides)) - imports_of(PAGE) == set()


def test_the_example_of_a_seal_adapter_imports_only_what_is_public():
    """Cities begin their own adapter with a copy of this file."""
    example = set(imports((ROOT / "gateway" / "official_seals" / "http_service.py").read_text()))
    assert example - within(tuple(sys.stdlib_module_names), example) - imports_of(PAGE) == set()
