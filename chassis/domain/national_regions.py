"""The national table of regions (`regions.txt`), with obsolete codes and names.

The table is our own, because no Python library for GB/T 2260 is both maintained and complete.
"""

from __future__ import annotations

import re
from collections.abc import Collection
from functools import cache
from pathlib import Path
from typing import Final, NamedTuple

from onehall.contracts.region_code import RegionCode

_HEADING: Final = re.compile("市辖区|.*直辖.*")
"""Rows of GB/T 2260 that only group others."""


class Row(NamedTuple):
    code: str
    name: str
    ended: str = ""


@cache
def list_rows() -> list[Row]:
    """Return all rows. Those of one code are in order of time."""
    lines = Path(__file__).with_name("regions.txt").read_text("utf-8").splitlines()
    return [Row(*line.split()) for line in lines if not line.startswith("#")]


@cache
def current_names() -> dict[str, str]:
    return {row.code: row.name for row in list_rows() if not row.ended}


@cache
def latest_names() -> dict[str, str]:
    """Return the current name of each code, or the last name of an obsolete one."""
    return {row.code: row.name for row in list_rows()}


def is_heading(name: str) -> bool:
    return bool(_HEADING.fullmatch(name))


def full_name(code: str, name: str) -> str:
    """Return a region's name after those of its province and city, unless it begins with them already."""
    prefix = ""
    for parent in RegionCode(code).parents:
        parent_name = latest_names().get(parent, "")
        if not is_heading(parent_name):
            name = name.removeprefix(parent_name)
            prefix += parent_name
    return prefix + name


def find_codes(name: str) -> list[str]:
    """Return the codes of the regions with this name, which may begin with their province or city. Obsolete names count
    only if no current region has the name."""
    rows = _rows_by_spelling().get(name, [])
    current = [row for row in rows if not row.ended]
    return list(dict.fromkeys(row.code for row in current or rows))


@cache
def _rows_by_spelling() -> dict[str, list[Row]]:
    found: dict[str, list[Row]] = {}
    for row in list_rows():
        parents = [latest_names().get(parent, "") for parent in RegionCode(row.code).parents]
        for prefix in {"", *parents, "".join(parents)}:
            found.setdefault(prefix + row.name, []).append(row)
    return found


def name_unlisted_cities(regions: Collection[str]) -> dict[str, str]:
    """Return the names of the cities that contain these regions and are not among them, by code."""
    names = {code: name for code, name in current_names().items() if code.endswith("00") and not is_heading(name)}
    cities = {}
    for region in regions:
        # the districts of a municipality, such as Chongqing, lie in no city below it
        city = next((code for code in (f"{region[:4]}00", f"{region[:2]}0000") if code in names), None)
        if city is not None and city not in regions:
            cities[city] = names[city]
    return cities
