"""What an item gets unless its source says otherwise."""

from __future__ import annotations

from functools import cache
from pathlib import Path
from typing import Any

from chassis.util import yaml_files


@cache
def defaults() -> dict[str, Any]:
    found: dict[str, Any] = yaml_files.read_shipped(Path(__file__).parent / "source/defaults.yaml")
    return found
