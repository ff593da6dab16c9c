"""The limits of bookings in a hall, and the responses of their RPCs. Times are local, in ISO 8601."""

from __future__ import annotations

from typing import Final, TypedDict

from onehall.contracts.city import Text

DAYS_AHEAD: Final = 14
MAX_OPEN: Final = 3
CODE_DIGITS: Final = 10


class FreeTimes(TypedDict):
    """`halls` take bookings for the item, the nearest first. `days` have a free time in `hall`, and `times` are those
    of `day`."""

    item: str
    item_name: Text
    is_online: bool
    needs_no_visit: bool
    halls: list[str]
    hall: str | None
    days: list[str]
    day: str | None
    times: list[str]


class Booking(TypedDict):
    """`number` is given on arrival."""

    id: str
    hall: str
    line: str
    item: str
    item_name: Text
    starts_at: str | None
    state: str
    number: str | None
    has_account: bool


class BookedDocument(TypedDict):
    """`status` is `bring`, `if-needed`, `provided`, `fetched` or `spared`."""

    name: Text
    status: str


class BookingDetail(Booking):
    """Only the holder gets `draft`, `case`, and `documents` that depend on them."""

    code: str
    minutes: int
    is_own: bool
    draft: str | None
    case: str | None
    documents: list[BookedDocument]


class BookedDay(TypedDict):
    hall: str
    day: str
    is_closed: bool
    bookings: list[Booking]
