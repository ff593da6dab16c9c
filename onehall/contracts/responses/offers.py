"""Offers from a list (免申即享): a department lists who is entitled, and each of them only confirms."""

from __future__ import annotations

from typing import Any, Final, Literal, NotRequired, TypedDict

MAX_ROWS: Final = 20_000
BATCH_SIZE: Final = 500
"""The most rows in one RPC, so that a long list holds up no other request."""
MAX_TITLE: Final = 100
MAX_DAYS: Final = 730
OFFER: Final = "offer"
"""The kind of to-do, and the next step at a counter."""

ListStatus = Literal["uploading", "in-review", "approved", "cancelled"]
OfferState = Literal["open", "with-officer", "granted", "refused", "revoked", "cancelled"]
Field = dict[str, Any]
"""A value with its title, as results have it."""
Names = dict[str, str]


class SheetRow(TypedDict):
    """`number` is a person's document number or a company's credit code. `account` comes from `identity`."""

    line: int
    name: str
    number: str
    is_company: bool
    granted: dict[str, Any]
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
    granted: dict[str, Any]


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
    is_repeated: bool
    listed: list[Field]


class ExportedRow(OfferRow):
    """`granted` is what the valid result states, which an officer may have changed."""

    granted: list[Field]
    answers: list[Field]
    unconfirmed: list[str]
    is_unreadable: NotRequired[bool]
    """The case's form is damaged, so the row has no values to pay by."""


class Overlap(TypedDict):
    title: str
    rows: int
    first_lines: list[int]


class ListDetail(ListSummary):
    """`overlaps` is None while a key rotation keeps the lists from being compared."""

    uploaded_by: str | None
    approved_by: str | None
    totals: list[Field]
    counts: dict[str, int]
    without_account: int
    overlaps: list[Overlap] | None
    rows: list[OfferRow]
    next_line: int | None
    is_own: bool
    may_cancel: bool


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
    granted: dict[str, Any]


class OfferDraft(TypedDict):
    draft: str
    is_complete: bool
