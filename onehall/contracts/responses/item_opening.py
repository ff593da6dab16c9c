"""What `cases` responds to staff who list, open and close their department's service items."""

from typing import Literal, NotRequired, TypedDict

from onehall.contracts.responses.item_editing import Status

State = Literal["guide", "no-documents", "missing-limit", "no-source", "open", "long-form", "part", "withdrawn", "new"]
"""A `guide` can be opened, and one with `no-documents` only singly. An `open` item can be closed, unless it is written
in the `long-form` or is a `part` of an open joint item. A `new` one is only a draft."""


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
    draft: NotRequired[Status]
    draft_code: NotRequired[str]


class DepartmentItems(TypedDict):
    """One page of items. `counts` is of all items that match the search, by state and by the status of their
    drafts."""

    items: list[DepartmentItem]
    counts: dict[State | Status, int]
    page: int
    pages: int
    bundles: dict[str, dict[str, str] | str]
    """The names of other departments' bundles that wait for this one's agreement, by code."""


class ItemsChanged(TypedDict):
    """The items that one RPC has opened or closed, and how many are `left` for the next one."""

    codes: list[str]
    left: int
