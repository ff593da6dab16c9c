"""Rules that keep moving a file from silently breaking something."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator

from chassis.util.state_folder import CHECKOUT
from tests.support.repository import ROOT, find_files

IMPORT = re.compile(r"^ *((?:from (?:tests\b|\.)\S* )?import (?:\([^)]*\)|.*))", re.MULTILINE)
"""Finds import statements, because parsing all files would take seconds."""


def imported_test_modules(source: str) -> Iterator[str]:
    for statement in IMPORT.findall(source):
        if re.search(r"\btest_", statement):
            (node,) = ast.parse(statement).body
            names = [f"{getattr(node, 'module', '')}.{alias.name}" for alias in node.names]
            yield from (name for name in names if ".test_" in name)


def test_the_checkout_of_the_state_folder_is_the_repository_root() -> None:
    assert (ROOT / "pyproject.toml").is_file()
    assert CHECKOUT == ROOT


def test_no_module_imports_a_test_module() -> None:
    """Shared code belongs in `tests/support` or in a `conftest.py`."""
    offenders = [
        f"{file.relative_to(ROOT)}: {name}"
        for file in (*find_files("tests", "*.py"), *find_files("bench", "*.py"))
        if "node_modules" not in file.parts
        for name in imported_test_modules(file.read_text(encoding="utf-8"))
    ]
    assert offenders == []


def test_each_form_of_importing_a_test_module_is_found() -> None:
    forms = ["from tests.a.test_b import c", "from tests.a import (\n    test_b,\n)", "import tests.a.test_b"]
    assert all(list(imported_test_modules(form)) for form in forms)
    assert not list(imported_test_modules("from tests.support.a import b  # for test_c"))
