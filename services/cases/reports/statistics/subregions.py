"""Divides a region into the rows of a table that add up to it: its districts or townships, and its own services."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple

from onehall.contracts.region_code import RegionCode


class Subregion(NamedTuple):
    """`is_own` says that it stands only for the services of the city or district itself."""

    code: str
    is_own: bool


def divide(area: str | None, regions: Iterable[str]) -> dict[str, Subregion]:
    """Map each of the regions in an area to its row. Without an area, they are all regions of the platform."""
    rows = {}
    for code in map(RegionCode, set(regions)):
        part = code.part_of(area)
        is_above_counties = len(part) == 6 and part.endswith("00")
        rows[code.written] = Subregion(part, is_above_counties or (area is not None and part == RegionCode(area).short))
    return rows
