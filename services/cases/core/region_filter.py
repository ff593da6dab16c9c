"""The region filter for lists of cases: `chassis.domain.region_filter`, with the township of each case."""

from __future__ import annotations

from chassis.domain.region_filter import in_township_or_area, township_or_area
from onehall.contracts.actors import Actor


def area_of(actor: Actor) -> str | None:
    """Return the parameter `:area` of `in_area`."""
    return township_or_area(actor)


def in_area(column: str = "region") -> str:
    """Return the SQL condition for the cases of `:area`. The table of `column` must have the case's `number`, too."""
    number = column.replace("region", "number")
    return in_township_or_area(column, f"township_of_case({number})")
