"""The region filter for lists of cases. It adds townships to `chassis.domain.region_filter`, as
`roles.is_of_other_township` does for a single case."""

from __future__ import annotations

from onehall.contracts import regions
from onehall.contracts.actors import Actor


def area_of(actor: Actor) -> str | None:
    """Return the parameter `:area` of `in_area`."""
    return actor.township or regions.area_of(actor)


def in_area(column: str = "region") -> str:
    """Return the SQL condition for the cases of `:area`. The table of `column` must have the case's `number`, too."""
    number = column.replace("region", "number")
    in_township = f"length(:area) <= 6 OR length({column}) = 6 OR coalesce(township_of_case({number}), :area) = :area"
    return (
        f"(CAST(:area AS text) IS NULL OR {column} = '' OR starts_with({column}, left(:area, 6)) AND ({in_township}))"
    )
