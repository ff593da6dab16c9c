"""Puts the unread cells of a list on pages, and reads what the uploader has decided about them.

The decision about a section is one of the sheet's choices: `keep`, or `leave-out` and the positions of its values.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import Final

from starlette.datastructures import FormData

from chassis.domain.responses.offers import UNREAD_PAGE_SIZE, UnreadPage, UnreadSection, UnreadValue
from chassis.formats.spreadsheets.review import Choices
from gateway.pages.offers.unread_cells import UnreadColumn, Value
from gateway.web.page import text_in

_FIRST_LINES: Final = 5
_CHARACTERS_PER_VALUE: Final = 100
"""A longer text takes the room of several values, because a page is also one RPC."""


class Section:
    """The part of a column that is on one page."""

    def __init__(self, column: UnreadColumn, choices: Choices) -> None:
        self.column = column
        # a decision lapses if another choice changes what the section shows
        self.id = "unread-" + hashlib.sha256(ascii(column).encode()).hexdigest()[:16]
        self.answer, _, positions = choices.get(self.id, "").partition(" ")
        ticks = set(positions.split())
        self._ticked = {at for at in range(len(column.values)) if str(at) in ticks}

    @property
    def is_decided(self) -> bool:
        return self.answer == ("leave-out" if self._ticked else "keep")

    def list_excluded_lines(self) -> list[int]:
        return [line for at in self._ticked for line in self.column.values[at].lines]

    def describe(self) -> UnreadSection:
        values = [
            UnreadValue(
                text=value.text,
                reason=value.reason,
                line_count=len(value.lines),
                first_lines=value.lines[:_FIRST_LINES],
                is_left_out=at in self._ticked,
                colours=list(value.colours),
            )
            for at, value in enumerate(self.column.values)
        ]
        return UnreadSection(
            letter=self.column.letter, heading=self.column.heading, values=values, kind=self.column.kind
        )


class UnreadReview:
    """Pages count from 1. If every cell is read, the only page is empty."""

    def __init__(self, columns: Iterable[UnreadColumn], choices: Choices) -> None:
        self.sections = [Section(part, choices) for column in sorted(columns, key=_rank) for part in _split(column)]
        self.pages: list[list[Section]] = [[]]
        used = 0
        for section in self.sections:
            size = sum(map(_measure, section.column.values))
            if used and used + size > UNREAD_PAGE_SIZE:
                self.pages.append([])
                used = 0
            self.pages[-1].append(section)
            used += size

    @property
    def open_page(self) -> int | None:
        """The first page that lacks a decision."""
        for number, sections in enumerate(self.pages, 1):
            if not all(section.is_decided for section in sections):
                return number
        return None

    def can_leave_out(self, lines: set[int]) -> bool:
        """Return whether an undecided column has a value that stands only in these lines."""
        columns = (section.column for section in self.sections if not section.is_decided)
        return any(lines.issuperset(value.lines) for column in columns if column.letter for value in column.values)

    def list_excluded_lines(self) -> set[int]:
        return {line for section in self.sections for line in section.list_excluded_lines()}

    def describe_pages(self) -> Iterator[UnreadPage]:
        for number, sections in enumerate(self.pages, 1):
            described = [section.describe() for section in sections]
            yield UnreadPage(number=number, page_count=len(self.pages), sections=described)


def read_decisions(posted: FormData) -> dict[str, str]:
    """Return the choices for the sections that the posted page has shown."""
    return {
        name: " ".join([text_in(posted, name), *map(str, posted.getlist(f"{name}-value"))])
        for name in map(str, posted.getlist("unread_section"))
    }


def _rank(column: UnreadColumn) -> tuple[bool, bool]:
    """A long column, such as one of addresses, must not push the remarks off the first page."""
    return len(column.values) > UNREAD_PAGE_SIZE // 2, not any(value.is_urgent for value in column.values)


def _measure(value: Value) -> int:
    return 1 + len(value.text) // _CHARACTERS_PER_VALUE


def _split(column: UnreadColumn) -> Iterator[UnreadColumn]:
    values: list[Value] = []
    used = 0
    for value in column.values:
        values.append(value)
        used += _measure(value)
        if used >= UNREAD_PAGE_SIZE:
            yield replace(column, values=values)
            values = []
            used = 0
    if values:
        yield replace(column, values=values)
