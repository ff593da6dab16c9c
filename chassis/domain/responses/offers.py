"""Offers from a list (免申即享): a department lists who is entitled, and each of them only confirms."""

from __future__ import annotations

from typing import Final, Literal, NotRequired, TypedDict

from chassis.domain.responses.open_data import Answers
from chassis.domain.responses.results import StatedField
from chassis.formats.spreadsheets.review import Reason, Review
from onehall.contracts.identity_verification import Comparison

MAX_ROWS: Final = 20_000
BATCH_SIZE: Final = 500
"""The most rows in one RPC, so that a long list holds up no other request."""
MAX_TITLE: Final = 100
MAX_DAYS: Final = 730
OFFER: Final = "offer"
"""The kind of to-do, and the next step at a counter."""

ListStatus = Literal["uploading", "in-review", "approved", "cancelled"]
OfferState = Literal["open", "with-officer", "granted", "refused", "revoked", "cancelled"]
Field = StatedField
"""A value with its title, as results have it."""
Names = dict[str, str]


class SheetRow(TypedDict):
    """`number` is a person's document number or a company's credit code. `account` comes from `identity`."""

    line: int
    name: str
    number: str
    is_company: bool
    granted: Answers
    account: NotRequired[str | None]


class NewList(TypedDict):
    id: str
    item: str
    item_version: int
    title: str
    last_day: str
    row_count: int


class ListedItem(TypedDict):
    """`granted` is the schema of the sheet's further columns."""

    code: str
    version: int
    name: Names
    region_name: Names
    audience: str
    granted: Answers


class ListSummary(TypedDict):
    id: str
    item_name: Names
    title: str
    last_day: str
    status: ListStatus | Literal["ended"]
    row_count: int


class OfferLists(TypedDict):
    """`items` are the services for which the reader may upload a list."""

    items: list[ListedItem]
    lists: list[ListSummary]
    has_more: bool


class OfferRow(TypedDict):
    line: int
    name: str
    number: str
    state: OfferState
    case: str | None
    is_available: bool
    has_account: bool
    listed: list[Field]


class ExportedRow(OfferRow):
    """`granted` is what the valid result states, which an officer may have changed."""

    granted: list[Field]
    answers: list[Field]
    unconfirmed: list[str]
    is_unreadable: NotRequired[bool]
    """The case's form is damaged, so the row has no values to pay by."""


class Overlap(TypedDict):
    """Another list that can still grant the people in these lines."""

    title: str
    lines: list[int]


class ListDetail(ListSummary):
    """`lacks_signer` says that only a signer may approve the list, and that the reader is none."""

    uploaded_by: str | None
    approved_by: str | None
    totals: list[Field]
    counts: dict[str, int]
    without_account: int
    rows: list[OfferRow]
    next_line: int | None
    is_own: bool
    may_cancel: bool
    lacks_signer: bool


class OfferView(TypedDict):
    item: str
    item_name: Names
    title: str
    last_day: str
    listed: list[Field]


class OwnOffers(TypedDict):
    """Unless the reader `may_see` offers, `offers` is empty whether or not they are listed."""

    may_see: bool
    offers: list[OfferView]


class CaseOffer(OfferView):
    """The row that a case holds, for staff. `granted` is empty if it no longer fits the service."""

    line: int
    name: str
    number: str
    is_cancelled: bool
    granted: Answers


class OfferDraft(TypedDict):
    draft: str
    is_complete: bool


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
    """A section without a kind has cells."""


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
    """When the rows were last checked."""
    obstacle: Literal["outdated", "not-automatic"] | None
    """Why every row goes to an officer."""
    referred_lines: list[int]
    """The rows that do so whatever is ticked, because of an earlier case."""
    earlier: list[GrantGroup] | None
    """None while earlier grants are not all known. Those that were ticked at the approval are left out."""
    overlaps: list[Overlap] | None
    """None while a key rotation keeps the lists from being compared."""
    ticked: list[str | None]
    """The titles of the groups that were ticked. None stands for the grants without a list."""
    names: dict[Comparison, int]
    other_names: list[OtherName]
    """As many as a page has rows, from its first line on."""
    sheet: Review | None
    """None if no sheet was uploaded, or its review was not saved."""
    unread: UnreadPage | None
    """None after the review, or if these texts were not saved. It has no sections if every cell was read."""


class Ticks(TypedDict):
    """Both come from the `ListReview` that the approver has read."""

    seen_at: str
    groups: list[str]
