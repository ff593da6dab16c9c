"""Finds or makes codes for departments, because official lists give only their names."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any

from chassis.util import yaml_files
from chassis.util.chinese_scripts import to_pinyin, to_traditional

_FILE = Path(__file__).parent / "departments.yaml"
_REGION_PREFIX = re.compile("^(?:[\u4e00-\u9fff]{2,5}?[区县市省州]|[区县市省州])(?=[\u4e00-\u9fff]{2})")
_MAX_CODE_LENGTH = 64


def department_of(official: str) -> tuple[str, dict[str, str]]:
    """Return code and name of a department such as `区民政局`.

    Known departments are found in the table, even if the name begins with a region such as 区. For others the code is
    made from the name alone, so the next import gives the same code.
    """
    code = next(filter(None, map(_known().get, without_regions(official))), None)
    if code:
        return code, name_of(code) or {}
    return _code_of(official), {"zh-Hans": official, "zh-Hant": to_traditional(official)}


def name_of(code: str) -> dict[str, str] | None:
    """Return the name of a known department in every language, or None."""
    entry = _table().get(code)
    return {language: name for language, name in entry.items() if language != "also"} if entry else None


def without_regions(name: str) -> Iterator[str]:
    """Yield the name, and then the name without its first region, and so on. It may begin with several regions, such as
    广安市广安区民政局."""
    yield name
    while (shorter := _REGION_PREFIX.sub("", name)) != name:
        yield (name := shorter)


@cache
def _table() -> dict[str, Any]:
    table: dict[str, Any] = yaml_files.read_shipped(_FILE)
    return table


@cache
def _known() -> dict[str, str]:
    return {name: code for code, entry in _table().items() for name in (entry["zh-Hans"], *entry.get("also", ()))}


def _code_of(name: str) -> str:
    """Make a code from pinyin and a hash. The hash keeps names apart that sound alike or that are cut off."""
    spoken = "-".join(re.findall("[a-z0-9]+", " ".join(to_pinyin(name)).casefold()))
    tail = hashlib.sha256(name.encode()).hexdigest()[:6]
    return f"{spoken[: _MAX_CODE_LENGTH - len(tail) - 1].strip('-')}-{tail}".strip("-")
