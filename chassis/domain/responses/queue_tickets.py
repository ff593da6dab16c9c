"""The responses and limits of the queue in a hall."""

from datetime import datetime
from typing import Annotated, Final, Literal, TypedDict
from uuid import UUID

from onehall.contracts.city import Text

MAX_COUNTER: Final = 999
COUNTER_STATES: Final = ("open", "paused", "closed")

Outlook = Literal["open", "unstaffed", "full", "closed"]
"""`unstaffed`: no open counter serves the line, so the wait is unknown. `full`: the call would come after closing time.
`closed`: the line issues no numbers now; of a ticket: the hall has closed for the day."""


class TicketView(TypedDict):
    """Has nothing about the person. `ahead` and the estimated `minutes` are 0 unless the ticket is waiting."""

    id: Annotated[str, UUID]
    line: str
    number: str | None
    state: str
    counter: int | None
    counter_label: str | None
    """what the counter's sign says, such as `A3`, if it is not just its number"""
    starts_at: Annotated[str, datetime] | None
    """the booked time, unless its holder came too late"""
    ahead: int
    minutes: int
    outlook: Annotated[Outlook, str]
    """`open`; `unstaffed` if no counter is open, so that `minutes` is a guess; `full` if the call would come after
    closing time; `closed` if the line issues no numbers now"""
    hall: str


class QueuedTicket(TypedDict):
    id: str
    line: str
    number: str
    state: str
    priority: bool
    starts_at: str | None
    was_called_early: bool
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
    return. `deferred` have missed an early call, and wait for their booked time."""

    counter: int | None
    lines: list[str]
    ticket: QueuedTicket | None
    waiting: dict[str, int]
    upcoming: list[QueuedTicket]
    missed: list[QueuedTicket]
    deferred: list[QueuedTicket]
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
