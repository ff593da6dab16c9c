"""Venues, which RPCs and pages call places: their import, and their ratings for the department and the public."""

from __future__ import annotations

from typing import Final, TypedDict

KINDS: Final = ("clinic", "care-home")
MAX_NAME: Final = 100
MAX_IMPORTED: Final = 500
MAX_LISTED: Final = 1_000


class PlaceName(TypedDict):
    id: str
    name: dict[str, str]


class NewPlace(TypedDict):
    name: dict[str, str]
    region: str
    kind: str | None


class ImportedPlaces(TypedDict):
    added: int
    known: list[int]
    """The indexes of the rows whose place existed already. These places are not changed."""


class OpenRectification(TypedDict):
    id: str
    status: str
    due_state: str
    """As in the list of rectifications. It is `none` while the author has to reply."""


class OwnPlace(PlaceName):
    region: str
    kind: str | None
    is_published: bool


class PlaceFigures(OwnPlace):
    rated: int
    good: int
    complaints: list[tuple[str, int]]
    """Reasons with their counts, the most frequent first."""
    praise: list[tuple[str, int]]
    rectifications: list[OpenRectification]
    """Those that are open today, whatever the month."""


class PlaceFiguresList(TypedDict):
    month: str | None
    """None for the last twelve months."""
    months: list[str]
    items: list[PlaceFigures]
    has_more: bool


class PublishedBatch(TypedDict):
    first_month: str
    last_month: str
    rated: int
    """Rounded."""
    good_rate: float
    bounds: dict[str, str]
    """Has `good_rate` if that is only a limit, with `at_least` or `at_most`."""
    upper_bounds: dict[str, float]
    """Has the end of its range, if it is one."""


class PublishedPlace(TypedDict):
    """It has no id, because the id is all that somebody needs to rate the place."""

    name: dict[str, str]
    batch: PublishedBatch | None


class PublishedPlaces(TypedDict):
    districts: dict[str, dict[str, str]]
    """The names of the districts that have published places, by their codes."""
    district: str | None
    kind: str
    batch_size: int
    items: list[PublishedPlace]
    has_more: bool
