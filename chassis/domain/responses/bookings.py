"""The limits of bookings in a hall, and the responses of their RPCs. Times are local, in ISO 8601."""

from __future__ import annotations

from typing import Any, Final, TypedDict

from onehall.contracts.authorization import Principal
from onehall.contracts.city import Text

DAYS_AHEAD: Final = 14
MAX_OPEN: Final = 3
CODE_DIGITS: Final = 10
MAX_CALLER_NAME: Final = 50


class CardHolder(TypedDict):
    accounts: list[str]
    principals: list[Principal]


class VisitorNames(TypedDict):
    """The `names` of persons are masked. `found` are the accounts that a search has matched."""

    names: dict[str, str]
    found: list[str]


class Caller(TypedDict):
    name: str
    phone: str


class BookableItem(TypedDict):
    code: str
    name: Text
    region: str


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
    """`number` is given on arrival. `conflict` says why the hall has cancelled it."""

    id: str
    hall: str
    line: str
    item: str
    item_name: Text
    starts_at: str | None
    state: str
    number: str | None
    has_account: bool
    account: str | None
    conflict: str | None


class OwnBooking(Booking):
    code: str


class ExpectedVisit(Booking):
    """A row of the clerks' list."""

    agent: str | None
    caller: Caller | None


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
    moves: int
    caller: Caller | None


class BookedDay(TypedDict):
    """`to_call` are the callers of all days who have not yet been told of a change."""

    hall: str
    day: str
    is_closed: bool
    bookings: list[ExpectedVisit]
    to_call: list[ExpectedVisit]


class BookingNotice(TypedDict):
    """What a message says beyond its event. `other_times` are free ones near a time that the hall has cancelled."""

    account: str
    agent: str | None
    address: Text | None
    code: str
    documents: list[BookedDocument]
    other_times: list[str]


class NoticeSource(TypedDict):
    """`target` has the fields of `authorization.Target`, which the agent's mandate has to cover."""

    notice: BookingNotice
    target: dict[str, Any]
