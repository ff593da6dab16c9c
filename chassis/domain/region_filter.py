"""Region filter: SQL conditions for lists that show only the regions for which their reader is competent. This is the
same rule as `contracts.regions.is_competent`."""

from __future__ import annotations


def in_area(column: str = "region") -> str:
    """Return an SQL condition that selects the rows of an area, by their column `column` with a region. The query gets
    the parameter `:area`, which is what `contracts.regions.area_of` returns."""
    return f"(CAST(:area AS text) IS NULL OR {column} = '' OR starts_with({column}, :area))"
