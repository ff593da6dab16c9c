"""What `cases` responds to supervisors who open and close their department's service items."""

from typing import Literal, TypedDict

State = Literal["guide", "no-documents", "missing-limit", "no-source", "open", "long-form", "part", "withdrawn"]
"""A `guide` can be opened, and one with `no-documents` only singly. An `open` item can be closed, unless it is written
in the `long-form` or is a `part` of an open joint item."""


class DepartmentItem(TypedDict):
    """`missing` has the keys that its source needs to be opened."""

    code: str
    name: dict[str, str]
    main_item: dict[str, str] | None
    region: str
    state: State
    missing: list[str]
    documents: int
    has_forms: bool


class DepartmentItems(TypedDict):
    """One page of items. `counts` is of all items that match the search, in any state."""

    items: list[DepartmentItem]
    counts: dict[State, int]
    page: int
    pages: int


class ItemsChanged(TypedDict):
    """The items that one RPC has opened or closed, and how many are `left` for the next one."""

    codes: list[str]
    left: int
