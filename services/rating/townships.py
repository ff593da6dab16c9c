"""To which township a rating, a rectification or a message belongs.

The column `township` has that of the case, or `COUNTY`. It is NULL if `cases` has not said so: releases up to 0.6 did
not, and an anonymous rating has no case. The region then decides, so that neighbours are denied when in doubt.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from chassis.domain.region_filter import in_township_or_area
from onehall.contracts.region_code import RegionCode

COUNTY: Final = "-"
"""The work belongs to the whole county, even if its region is a township."""

_OF_REGION: Final = "CASE WHEN rtrim(substr(region, 7), '0') <> '' THEN left(region, 9) END"


def find_township(region: str, stored: str | None) -> str | None:
    if stored is None:
        return RegionCode(region).township
    return None if stored == COUNTY else stored


def read_township(case: Mapping[str, Any]) -> str:
    """Return the column `township` for a case as `cases` has shown it."""
    return case.get("township", RegionCode(case["region"]).township) or COUNTY


def in_township(stored: str = "township") -> str:
    """Return `in_township_or_area` with the rule of `find_township`."""
    return in_township_or_area(township=f"nullif(coalesce({stored}, {_OF_REGION}), '{COUNTY}')")
