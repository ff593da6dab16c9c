"""Venues, which RPCs and pages call places: their import, and their ratings for the department and the public."""

from __future__ import annotations

from typing import Final, NotRequired, TypedDict

KINDS: Final = ("clinic", "care-home")
MAX_NAME: Final = 100
MAX_IMPORTED: Final = 500
MAX_ADDRESS: Final = 200
MAX_CHANGED: Final = 1_000
ANOTHER_PLACE: Final = "another"


class PlaceName(TypedDict):
    id: str
    name: dict[str, str]


class PlaceAddress(TypedDict, total=False):
    township_name: str
    address: str


class NewPlace(PlaceAddress):
    name: dict[str, str]
    region: str
    kind: str | None
    same_as: NotRequired[str]
    """The officer's answer about a row that resembles existing places: the id of one, or `ANOTHER_PLACE`."""


class OwnPlace(PlaceName):
    region: str
    township_name: str
    address: str
    location: dict[str, str]
    """The district, the hall and the address in one text, by language."""
    kind: str | None
    is_published: bool


class ProposedPlace(TypedDict):
    id: str | None
    """None if the place was not added, because there are `similar` ones."""
    similar: list[OwnPlace]


class SimilarPlaces(TypedDict):
    index: int
    places: list[OwnPlace]


class ImportedPlaces(TypedDict):
    added: int
    known: list[int]
    """The indexes of the rows whose place existed already. Only a missing address is added to such a place."""
    similar: list[SimilarPlaces]
    """The rows about which the officer is asked. While there are any, nothing is imported."""


class OpenRectification(TypedDict):
    id: str
    status: str
    due_state: str
    """As in the list of rectifications. It is `none` while the author has to reply."""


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
    address: str
    batch: PublishedBatch | None
    merged_batches: list[PublishedBatch]
    """The latest batches of entries that were merged into this one, until they have a batch together."""


class PublishedPlaces(TypedDict):
    districts: dict[str, dict[str, str]]
    """The names of the districts that have published places, by their codes."""
    district: str | None
    kind: str
    batch_size: int
    items: list[PublishedPlace]
