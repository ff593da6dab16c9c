"""Region filter: SQL conditions for lists that show only the regions for which their reader is competent. This is the
same rule as `contracts.regions.is_competent`."""

from __future__ import annotations

from onehall.contracts import regions
from onehall.contracts.actors import Actor


def in_area(column: str = "region") -> str:
    """Return an SQL condition that selects the rows of an area, by their column `column` with a region. The query gets
    the parameter `:area`, which is what `contracts.regions.area_of` returns."""
    return f"(CAST(:area AS text) IS NULL OR {column} = '' OR starts_with({column}, :area))"


def township_or_area(actor: Actor) -> str | None:
    """Return the parameter `:area` of `in_township_or_area`."""
    return actor.township or regions.area_of(actor)


def in_township_or_area(column: str = "region", township: str = "township") -> str:
    """Return `in_area` for work that may belong to a township. `township` is SQL for its nine digits, or NULL."""
    in_township = f"length(:area) <= 6 OR length({column}) = 6 OR coalesce({township}, :area) = :area"
    return (
        f"(CAST(:area AS text) IS NULL OR {column} = '' OR starts_with({column}, left(:area, 6)) AND ({in_township}))"
    )
