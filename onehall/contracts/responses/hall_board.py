"""What boards, kiosks and queue machines learn of a hall's lines. None of it names a person."""

from __future__ import annotations

from typing import TypedDict


class BoardCall(TypedDict):
    number: str
    counter: int
    calls: int


class LineWait(TypedDict):
    letter: str
    name: dict[str, str]
    waiting: int
    minutes: int


class Board(TypedDict):
    """`calls` has the latest call first, and those who are being served last."""

    calls: list[BoardCall]
    lines: list[LineWait]


class LongWaits(TypedDict):
    hall: str
    line_name: dict[str, str]
    minutes: int
    count: int


class BookedTime(TypedDict):
    line: str
    starts_at: str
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
    by_line: list[TicketFigures]
    by_hour: list[TicketFigures]
