"""The review of a department's list, and the names on it. `onehall.contracts.responses.offers` has the rest."""

from __future__ import annotations

from typing import Final, Literal, NotRequired, TypedDict

from chassis.formats.spreadsheets.review import Reason, Review
from onehall.contracts.identity_verification import Comparison
from onehall.contracts.responses.offers import CaseOffer, NewList, SheetRow

MAX_UNREAD_SECTIONS: Final = 300
UNREAD_PAGE_SIZE: Final = 500
"""The most values on one page."""

UnreadKind = Literal[
    "cells", "comments", "other-comments", "colours", "conditional-formats", "text-boxes", "pictures", "unreadable"
]


class RowColour(TypedDict):
    part: str
    """`fill` or `text`."""
    name: str
    columns: str


class UnreadValue(TypedDict):
    """A text that is not read, with its identifying numbers masked. It is empty for the empty cells of a column."""

    text: str
    reason: Reason | None
    """Why its line is skipped, or that the cell is struck through."""
    line_count: int
    first_lines: list[int]
    is_left_out: bool
    colours: NotRequired[list[RowColour]]


class UnreadSection(TypedDict):
    """The values of one column that fit on a page. Without a `letter`, they belong to no row of the list."""

    letter: str
    heading: str
    values: list[UnreadValue]
    kind: NotRequired[UnreadKind]
    """Release 0.8 has stored only cells, and no kind."""


class UnreadPage(TypedDict):
    number: int
    page_count: int
    sections: list[UnreadSection]


class ReviewedList(NewList):
    sheet_review: NotRequired[Review]
    """How the sheet was read. It comes with the last batch."""


class MatchedRow(SheetRow):
    has_other_name: NotRequired[bool]
    """The person's number belongs to an account with another name."""


class ComparedOffer(CaseOffer):
    name_comparison: Comparison
    known_name: str | None
    is_free: bool
    """The case does not hold the row, but its approval would use it."""


class GrantGroup(TypedDict):
    """The earlier grants that came from one list, or from none."""

    tick: str
    """What the approver sends to say that exactly these grants paid another period."""
    title: str | None
    is_cancelled: bool
    first_day: str
    last_day: str
    lines: list[int]


class OtherName(TypedDict):
    line: int
    listed: str
    known: str | None
    """Only a company's. A list must not tell its reader whose ID number it is."""


class ListReview(TypedDict):
    """What would send the unused rows of a list to an officer."""

    seen_at: str
    obstacle: Literal["outdated", "not-automatic"] | None
    """Why every row goes to an officer."""
    referred_lines: list[int]
    """The rows that do so whatever is ticked, because of an earlier case."""
    earlier: list[GrantGroup] | None
    """None while earlier grants are not all known. Those that were ticked at the approval are left out."""
    ticked: list[str | None]
    """The titles of the groups that were ticked. None stands for the grants without a list."""
    names: dict[Comparison, int]
    other_names: list[OtherName]
    """As many as a page has rows, from its first line on."""
    sheet: Review | None
    """None if release 0.6 has saved the list, or no sheet was uploaded."""
    unread: UnreadPage | None
    """None after the review, or if release 0.7 has saved the list. It has no sections if every cell was read."""


class Ticks(TypedDict):
    """Both come from the `ListReview` that the approver has read."""

    seen_at: str
    groups: list[str]
