"""The names of materials with their proposed or confirmed links to document types."""

from collections.abc import Sequence
from typing import Any, Final, Literal, TypedDict, get_args

from onehall.contracts.questions.form import Holder

LinkState = Literal["sure", "unsure", "unknown", "confirmed"]
LINK_STATES: Final[tuple[LinkState, ...]] = get_args(LinkState)
MAX_TYPE_NAME: Final = 60


class LinkedService(TypedDict):
    code: str
    name: str


class LinkRow(TypedDict):
    """The materials of one name that have the same link or proposal. The `id` changes with that."""

    id: str
    state: LinkState
    names: list[str]
    types: list[str]
    new_type: str
    holder: Holder
    parts: Sequence[Any]
    situations: Sequence[Any]
    """Only a row of one service has them, and only where it may be the filer's document or somebody else's."""
    materials: int
    services: list[LinkedService]
    service_count: int
    is_exception: bool
    """Whether it is decided for its `services` alone."""
    can_take_back: bool


class LinkGroup(TypedDict):
    """Rows that one press confirms. Verified applicants need not upload `spared` of their materials."""

    type: str
    """The first type of each row. It is empty for new types, and where rows are not grouped."""
    rows: list[LinkRow]
    spared: int
    spared_in: int


class LinkList(TypedDict):
    groups: list[LinkGroup]
    counts: dict[LinkState, int]
    types: dict[str, dict[str, str]]
    page: int
    pages: int
    outdated: int
    """How many items are not yet published with today's links."""


class LinkDetail(TypedDict):
    row: LinkRow
    types: dict[str, dict[str, str]]


class LinksPublished(TypedDict):
    """`refused` has the reason for each item that would break a rule. `left` items wait for another call."""

    published: int
    refused: dict[str, str]
    left: int


class ReportedMaterial(TypedDict):
    name: str
    services: list[LinkedService]
    service_count: int


class LinkReport(TypedDict):
    """In a circle, each material has one service, and the service of the next material issues it."""

    circles: list[list[ReportedMaterial]]
    discontinued: list[ReportedMaterial]
    committee: list[ReportedMaterial]
    unlinked_results: int
    """How many imported services the search for circles cannot see, because nobody has said what they issue."""


MAX_PARTS: Final = 8
MAX_PART_NAME: Final = 80


class LinkPart(TypedDict):
    """One of the documents of a compound material. Without `types`, it stays an upload."""

    name: str
    types: list[str]
    holder: Holder


class LinkSituation(TypedDict):
    """A service without situations has one, whose code and name are empty."""

    code: str
    name: str
    is_own: bool
    """Whether the document is the filer's in it."""
