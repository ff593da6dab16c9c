"""The offices that lack what their services need to be opened."""

from __future__ import annotations

from typing import Final, NotRequired, TypedDict

from chassis.domain.responses.item_opening import DepartmentItems

AWAITS_OFFICE: Final = "awaits-office"
"""Selects the guides that wait for their office. The state `guide` selects only the others."""


class IncompleteOffice(TypedDict):
    """`entry` is its code in the city's directory, if it is listed there."""

    authority: str
    region: str
    entry: str | None
    lacks_name: bool
    lacks_reviewer: bool


class ItemsWithOfficeGaps(DepartmentItems):
    office_gaps: NotRequired[list[IncompleteOffice]]
    awaiting_office: NotRequired[int]
    """Counts the guides that wait for these offices."""
