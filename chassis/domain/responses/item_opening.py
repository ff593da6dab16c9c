"""What `cases` responds to staff who list, open and close their department's service items."""

from typing import Literal, NotRequired, TypedDict

from chassis.domain.responses.item_editing import Status
from onehall.contracts import automatic_approval

State = Literal[
    "guide", "no-documents", "missing-limit", "no-source", "external", "open", "long-form", "part", "withdrawn", "new"
]
"""A `guide` can be opened, and one with `no-documents` only singly. An `open` item can be closed, unless it is written
in the `long-form` or is a `part` of an open joint item. A `new` one is only a draft, and an `external` one is
handled by another site."""

Doubt = Literal["visit", "counter", "audience", "blank"]
"""What to check before opening: a service needs a visit, is for the counter only, has an unknown audience, or demands a
form without a blank."""


class DepartmentItem(TypedDict):
    """`missing` has the keys that its source needs to be opened. Siblings share a draft, which has `draft_code`."""

    code: str
    name: dict[str, str]
    main_item: dict[str, str] | None
    region: str
    state: State
    missing: list[str]
    documents: int
    has_forms: bool
    doubts: NotRequired[list[Doubt]]
    awaits_office: NotRequired[bool]
    """No page opens it until its office has a full name and a reviewing authority."""
    takes_additions: NotRequired[bool]
    suggestions: NotRequired[dict[str, str]]
    """What is proposed for it, each with the search that finds it on its page."""
    draft: NotRequired[Status]
    draft_code: NotRequired[str]
    automatic: NotRequired[automatic_approval.State]
    automatic_blockers: NotRequired[list[dict[str, str]]]
    """Why all cases of an automatic service go to officers, and what to do."""
    track_record: NotRequired[automatic_approval.TrackRecord]


class DepartmentItems(TypedDict):
    """One page of items. `counts` is of all items that match the search, by state and by the status of their
    drafts."""

    items: list[DepartmentItem]
    counts: dict[State | Status, int]
    doubts: NotRequired[dict[Doubt, int]]
    """Counts the items that are ready to open."""
    lacking_situation: NotRequired[int]
    """Counts the open items that have yet to get the situation "none of these"."""
    page: int
    pages: int
    bundles: dict[str, dict[str, str] | str]
    """The names of other departments' bundles that wait for this one's agreement, by code."""
    forms: NotRequired[dict[str, dict[str, str]]]
    """The names of the paper forms that the reader can approve, by the SHA-256 of their blanks."""


class ItemsChanged(TypedDict):
    """The items that one RPC has opened or closed, and how many are `left` for the next one."""

    codes: list[str]
    left: int


class ServiceForm(TypedDict):
    """A material that applicants fill in. `kinds` are those of its files: `blank` and `sample`."""

    item: str
    item_name: str
    department: str
    document: str
    name: str
    kinds: list[str]
