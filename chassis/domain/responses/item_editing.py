"""What `cases` responds to those who edit their department's service items."""

import secrets
from typing import Any, Final, Literal, NotRequired, TypedDict

from chassis.domain.responses.item_bundles import Bundle

MAX_QUESTIONS: Final = 200
MAX_DOCUMENTS: Final = 50
MAX_BYTES: Final = 500_000
BUNDLE: Final = "bundle"
"""The template of an empty joint item."""

Source = dict[str, Any]
Status = Literal["unchanged", "draft", "submitted", "approved"]
"""An `unchanged` item has no draft, so its source is the published one."""


class CircleLink(TypedDict):
    item: dict[str, str]
    document: dict[str, str]


class Problem(TypedDict):
    """An error or a warning. `keys` is its path in the source, and `circle` has the links of a circular proof."""

    keys: list[str | int]
    message: dict[str, str]
    is_warning: bool
    circle: list[CircleLink]


class OftenAbsent(TypedDict):
    """Of the decided cases that `needed` a document, `absent` were approved without it."""

    document: str
    absent: int
    needed: int


class ConfirmedLink(TypedDict):
    types: list[str]
    holder: str


class ItemDraft(TypedDict):
    """`own_regions` is None if the reader may change everything. Otherwise they may change only the overrides of
    these regions. `papers` has the names of what can prove a document, and `certificates` those that items issue."""

    code: str
    source: Source
    revision: int
    status: Status
    is_new: bool
    online: bool
    can_undo: bool
    has_scheduled: NotRequired[bool]
    has_changed_guide: bool
    saved_at: str | None
    saved_by_me: bool
    own_regions: list[str] | None
    problems: list[Problem]
    papers: NotRequired[dict[str, dict[str, str]]]
    certificates: NotRequired[list[str]]
    often_absent: NotRequired[list[OftenAbsent]]
    unprovable: NotRequired[list[str]]
    """The published uploads that an automatic approval can only leave unread."""
    result_types: NotRequired[list[str]]
    """The `papers` whose families it can join."""
    family_type: NotRequired[str]
    """The type that is confirmed for its result. It is empty for a payment and a plain decision."""
    links: NotRequired[dict[str, ConfirmedLink]]
    """The links that apply to its documents, by their names."""
    bundle: NotRequired[Bundle]
    published: NotRequired[Source]
    """The `asks` and `situations` that people may have answered."""


class NewItemChoices(TypedDict):
    """Names by their codes, and the name of the `original` that is to be copied."""

    regions: dict[str, dict[str, str]]
    templates: dict[str, dict[str, str]]
    original: dict[str, str] | None


def new_code(prefix: str) -> str:
    """Return a code for a new item or entry. It is random (40 bits), so that no deleted entry's code comes back:
    forms in progress, bundles and certificates may still refer to that."""
    return prefix + "".join(secrets.choice("abcdefghijkmnpqrstuvwxyz23456789") for _ in range(8))
