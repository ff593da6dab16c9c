"""The rule of `townships.find_township` in SQL."""

from __future__ import annotations

from typing import Final

from chassis.domain.region_filter import in_township_or_area
from services.rating.townships import COUNTY

_OF_REGION: Final = "CASE WHEN rtrim(substr(region, 7), '0') <> '' THEN left(region, 9) END"


def in_township(stored: str = "township") -> str:
    """Return `in_township_or_area` for a table of this service."""
    return in_township_or_area(township=f"nullif(coalesce({stored}, {_OF_REGION}), '{COUNTY}')")
