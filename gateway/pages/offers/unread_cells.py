"""Collects the filled cells of a list that are not read, as the distinct values of each column and the skipped lines.

No list of words can tell which remark stops a payment, so people see them all. Words only put a value first.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import groupby
from typing import Final, NamedTuple

from chassis.domain.masking.numbers import find_in_groups, to_narrow
from chassis.domain.responses.offers import RowColour, UnreadKind
from chassis.formats.spreadsheets.cells import PICTURE, folded, is_picture
from chassis.formats.spreadsheets.column_choice import name_column
from chassis.formats.spreadsheets.marks import Cell, Mark
from chassis.formats.spreadsheets.review import Reason
from chassis.formats.spreadsheets.sheet_reader import SheetReader, SheetRow

_URGENT: Final = re.compile("不|未|否|停|[暂暫]|取消|死|故|去世|[注註][销銷]|[驳駁]回|[迁遷]出|扣|[减減]|[实實][发發]")
_DAY_OR_AMOUNT: Final = re.compile(
    r"(?:19|20)[0-9]{2}(-?)(?:0[1-9]|1[0-2])\1[0-3][0-9](?: [0-9]{2})?"
    r"|[0-9]{1,3}(?:,[0-9]{3}){1,2}(?:\.[0-9]{2})?|[0-9]{1,6}\.[0-9]{2,4}|[0-9]{4}000(?:\.00)?"
)
_DATE: Final = "20[0-9]{2}(?:(?:0[1-9]|1[0-2])(?:[0-3][0-9])?)?"
# each group of digits matches in only one way, or a list of days would take exponential time
_PERIOD: Final = re.compile(f"{_DATE}(?:[-–—~～./、,， ]{{1,3}}(?:{_DATE}|[0-3]?[0-9]))+")
"""If masked, 2024-2025年度已领 and 2025-2026年度已领 would be one value."""
_MIN_SERIES: Final = 5
_MAX_SERIAL_DIGITS: Final = 6


class Value(NamedTuple):
    text: str
    reason: Reason | None
    lines: list[int]
    colours: Sequence[RowColour] = ()

    @property
    def is_urgent(self) -> bool:
        return _URGENT.search(self.text) is not None


@dataclass(frozen=True, slots=True)
class UnreadColumn:
    """Without a `letter`, the values belong to no row of the list, as skipped lines do."""

    letter: str
    heading: str
    values: list[Value]
    kind: UnreadKind = "cells"


class _Entry(NamedTuple):
    line: int
    text: str
    reason: Reason | None


def list_unread_columns(sheet: SheetReader, rows: Sequence[tuple[SheetRow, Collection[int]]]) -> Iterator[UnreadColumn]:
    """Each row comes with the indexes of the cells that are read in it."""
    columns: dict[int, list[_Entry]] = defaultdict(list)
    for row, read in rows:
        for at, cell in enumerate(row.cells):
            if cell and at not in read and (text := show_cell(cell)):
                is_struck = isinstance(cell, Cell) and cell.marks & (Mark.STRUCK | Mark.PARTLY_STRUCK)
                columns[at].append(_Entry(row.line, text, "struck" if is_struck else None))
    for at, entries in sorted(columns.items()):
        # an exception is rare
        values = sorted(_group(entries), key=lambda value: (not value.is_urgent, len(value.lines)))
        filled = {entry.line for entry in entries}
        # below 是否发放, an empty cell may be the one that says no
        if empty := [row.line for row, read in rows if row.line not in filled and at not in read]:
            values.append(Value("", None, empty))
        name = name_column(sheet.headings, at)
        yield UnreadColumn(name["letter"], show_cell(name["heading"]), values)


def list_skipped_lines(sheet: SheetReader, lines: Mapping[int, list[str]]) -> UnreadColumn:
    entries = [
        _Entry(line, " | ".join(filter(None, map(show_cell, lines[line]))), group["reason"])
        for group in sheet.review["left_out"]
        for line in group["lines"]
    ]
    return UnreadColumn("", "", sorted(_group(entries), key=lambda value: (not value.is_urgent, value.lines[0])))


def show_cell(cell: str) -> str:
    """Masking also makes one value of a column of telephone numbers, beside which a remark stands out."""
    if isinstance(cell, Cell) and Mark.FROM_LEFT in cell.marks:
        return ""
    if cell.startswith("=") and cell.endswith(")") and is_picture(cell):
        return PICTURE
    text = to_narrow(folded(cell))
    parts = []
    shown_from = 0
    for start, end in find_in_groups(text):
        if not (_DAY_OR_AMOUNT.fullmatch(text, start, end) or _PERIOD.fullmatch(text, start, end)):
            parts += [text[shown_from:start], re.sub(r"\w", "*", text[start:end])]
            shown_from = end
    return "".join(parts) + text[shown_from:]


def _group(entries: Iterable[_Entry]) -> list[Value]:
    """Numbers that count up from row to row are one value, such as 1–2000. Whatever interrupts them is another."""
    lines: dict[tuple[str, Reason | None], list[int]] = defaultdict(list)
    for offset, numbered in groupby(enumerate(entries), lambda pair: _find_offset(*pair)):
        run = [entry for _, entry in numbered]
        is_series = offset is not None and len(run) >= _MIN_SERIES
        for entry in run:
            text = f"{run[0].text}–{run[-1].text}" if is_series else entry.text
            lines[text, entry.reason].append(entry.line)
    return [Value(text, reason, numbers) for (text, reason), numbers in lines.items()]


def _find_offset(position: int, entry: _Entry) -> int | None:
    is_serial = entry.text.isdecimal() and len(entry.text) <= _MAX_SERIAL_DIGITS and entry.reason != "struck"
    return int(entry.text) - position if is_serial else None
