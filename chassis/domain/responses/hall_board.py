"""What boards, kiosks and queue machines learn of a hall's lines. None of it names a person."""

from datetime import datetime
from typing import Annotated, TypedDict

from chassis.domain.responses.queue_tickets import Outlook


class BoardCall(TypedDict):
    number: str
    counter: int
    counter_label: str | None
    """what the counter's sign says, such as `A3`, if it is not just its number"""
    calls: int


class LineWait(TypedDict):
    letter: str
    name: dict[str, str]
    waiting: int
    minutes: int
    """the estimated wait of somebody who takes a number now"""
    outlook: Annotated[Outlook, str]
    """`open`; `unstaffed` if no counter is open, so that `minutes` is a guess; `full` if the call would come after
    closing time; `closed` if the line issues no numbers now"""


class Board(TypedDict):
    """`calls` ends with those who are being served."""

    calls: list[BoardCall]
    """the latest first"""
    lines: list[LineWait]
    upcoming: list[str]
    """the numbers that will probably be called next"""
    missed: list[str]
    """the latest numbers that have missed their call"""
    is_closed: bool


class CounterView(TypedDict):
    number: int
    lines: list[str]
    state: str


class PairedKiosk(TypedDict):
    device: str
    first_used_at: str
    last_used_at: str


class LongWaits(TypedDict):
    hall: str
    line_name: dict[str, str]
    minutes: int
    count: int


class BookedTime(TypedDict):
    line: str
    starts_at: Annotated[str, datetime]
    count: int


class UsualWait(TypedDict):
    """`weekday` is 0 for Monday."""

    weekday: int
    hour: int
    minutes: int


class HallWaits(TypedDict):
    """`closed_days` are the days from today on which a clerk has closed the hall."""

    lines: list[LineWait]
    usual: list[UsualWait]
    closed_days: list[str]


class TicketFigures(TypedDict):
    """The figures of a line or of an hour. `wait` and `service` are medians in minutes."""

    key: str
    tickets: int
    served: int
    missed: int
    no_shows: int
    wait: int | None
    service: int | None


class HallFigures(TypedDict):
    lines: list[LineWait]
    counters: list[CounterView]
    by_line: list[TicketFigures]
    by_hour: list[TicketFigures]
