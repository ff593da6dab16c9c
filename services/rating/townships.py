"""To which township a rating, a rectification or a message belongs.

The column `township` has that of the case, or `COUNTY`. It is NULL if `cases` has not said so: an event may lack it,
and an anonymous rating has no case. The region then decides, so that neighbours are denied when in doubt.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from onehall.contracts.region_code import RegionCode

COUNTY: Final = "-"
"""The work belongs to the whole county, even if its region is a township."""


def find_township(region: str, stored: str | None) -> str | None:
    if stored is None:
        return RegionCode(region).township
    return None if stored == COUNTY else stored


def read_township(case: Mapping[str, Any]) -> str:
    """Return the column `township` for a case as `cases` has shown it."""
    return case.get("township", RegionCode(case["region"]).township) or COUNTY
