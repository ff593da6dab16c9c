"""The responses and limits of the queue in a hall."""

from typing import Final, Literal, TypedDict

from onehall.contracts.city import Text

MAX_COUNTER: Final = 999
COUNTER_STATES: Final = ("open", "paused", "closed")

Outlook = Literal["open", "unstaffed", "full", "closed"]
"""`unstaffed`: no open counter serves the line, so the wait is unknown. `full`: the call would come after closing time.
`closed`: the line issues no numbers now; of a ticket: the hall has closed for the day."""


class TicketView(TypedDict):
    """Has nothing about the person. `ahead` and the estimated `minutes` are 0 unless the ticket is waiting."""

    id: str
    hall: str
    line: str
    number: str | None
    state: str
    counter: int | None
    ahead: int
    minutes: int
    outlook: Outlook
    counter_label: str | None
    starts_at: str | None


class QueuedTicket(TypedDict):
    id: str
    line: str
    number: str
    state: str
    priority: bool
    is_booked: bool
    calls: int


class CalledBooking(TypedDict):
    """What the ticket at a counter was booked for. It names nobody."""

    item_name: Text
    is_for_company: bool
    has_agent: bool


class VisitStart(TypedDict):
    """The service that the visitor has booked in order to apply for it, and their draft of it."""

    item: str | None
    draft: str | None


class QueueView(TypedDict):
    """What a clerk sees. `waiting` counts by line, `upcoming` are the first in calling order, and `missed` may still
    return."""

    counter: int | None
    lines: list[str]
    ticket: QueuedTicket | None
    waiting: dict[str, int]
    upcoming: list[QueuedTicket]
    missed: list[QueuedTicket]
    state: str
    booking: CalledBooking | None


class OwnTicket(TypedDict):
    hall: str
    line: str
    day: str
    starts_at: str | None
    number: str | None
    state: str
    item: str | None
    priority: bool
