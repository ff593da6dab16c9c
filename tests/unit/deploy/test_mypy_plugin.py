"""mypy, with our plugin, reports misspelt keys of a `TypedDict`."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest

from deploy.check import mypy_plugin

SOURCE = """\
from typing import NotRequired, TypedDict
class Case(TypedDict):
    named: NotRequired[str]
def read(case: Case, other: dict[str, str]) -> str:
    case.get("nmaed")
    other.get("nmaed")
    return case.get("named", "")
"""


@pytest.mark.slow
def test_get_with_an_unknown_key_is_an_error_and_a_known_key_keeps_its_type(tmp_path: Path) -> None:
    (tmp_path / "mypy.ini").write_text(f"[mypy]\nplugins = {mypy_plugin.__file__}\n")
    (tmp_path / "page.py").write_text(SOURCE)

    command = [sys.executable, "-m", "mypy", "--no-error-summary", "page.py"]
    result = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)

    assert result.stdout.splitlines() == ['page.py:5: error: TypedDict has no key "nmaed"  [typeddict-item]']
