"""The rules for an item that is filed in another region than the one that decides.

This module uses no database and no files.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final

from onehall.contracts.region_code import MUNICIPALITIES
from onehall.contracts.regions import is_within

NONE: Final = "none"
CITY: Final = "city"
PROVINCE: Final = "province"
NATION: Final = "nation"
REGIONS: Final = "regions"

_DIGITS: Final = {PROVINCE: 2, NATION: 0}
_UNDER_PROVINCE: Final = "90"
"""The third and fourth digit of counties that belong to no city (省直辖县). Each counts as a city of its own."""


def is_open_to(region: str, competent: str, cross_region: Mapping[str, Any]) -> bool:
    """Return whether a case that the region `competent` decides may be filed at a hall in `region`."""
    if is_within(region, competent):
        return True
    scope = cross_region.get("scope", NONE)
    if scope == REGIONS:
        named: Sequence[str] = cross_region.get("regions", ())
        return any(is_within(region, each) for each in named)
    digits = _digits_of_city(competent) if scope == CITY else _DIGITS.get(scope)
    return digits is not None and region[:digits] == competent[:digits]


def _digits_of_city(region: str) -> int:
    """Return how many digits the codes of all regions in the same city have in common."""
    if region.startswith(MUNICIPALITIES):
        return 2
    return 6 if region[2:4] == _UNDER_PROVINCE else 4
