"""Header detection: finds out which table of a legacy system a sheet or a text file contains, and where its columns
are."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from functools import cache
from typing import Final, NamedTuple

from chassis.util.spreadsheets.cells import folded, plain_code, word
from chassis.util.spreadsheets.footers import FOOTER, is_footer, is_labelled
from chassis.util.spreadsheets.table_reader import Row
from onehall.contracts.identity_documents import recognized
from services.cases.integrations.legacy_import import value_parsers
from services.cases.integrations.legacy_import.column_mapping import Columns
from services.cases.integrations.legacy_import.export_layouts import (
    ANSWER,
    ASSIGNEE,
    CASES,
    NEEDED,
    NUMBER,
    REMARK,
    TABLES,
    UNUSED,
    columns_of,
    names_of,
)

ROWS: Final = 20
"""The number of rows in which the header is searched. A title, a date and remarks may stand above it."""
_NOWHERE: Final = -1
_IN_ANY_TABLE: Final = (ASSIGNEE, REMARK, "missing")
_FULL_ROW: Final = 4
"""A line with a date and this many different values is a case, unless it begins with a label."""
_CODE: Final = re.compile(r"(?=.*[0-9]{4})[-+*()/.,'=\"\s\w]+", re.ASCII)


class Header(NamedTuple):
    """The header of a table. `at` is its row among the first ones. `indexes` has the index of each known column. A
    column whose value is always the same has none."""

    table: str
    at: int
    indexes: Mapping[str, int]

    @property
    def missing(self) -> list[str]:
        return [name for name in (NUMBER, *NEEDED[self.table]) if name not in self.indexes]

    @property
    def rank(self) -> tuple[int, bool]:
        """The sort key for choosing among possible headers: the one with more known columns is more likely right."""
        significant = (index for name, index in self.indexes.items() if name not in _IN_ANY_TABLE)
        return sum(index != _NOWHERE for index in significant), not self.missing

    @property
    def min_cells(self) -> int:
        """The number of cells that a row must have."""
        return max(self.indexes[name] for name in (NUMBER, *NEEDED[self.table])) + 1

    def values_in(self, cells: Sequence[str]) -> dict[str, str]:
        return {name: cells[index] for name, index in self.indexes.items() if _NOWHERE < index < len(cells)}

    def list_ignored(self, titles: Sequence[str]) -> list[str]:
        """Return the titles of the columns that are not imported."""
        used = {index for name, index in self.indexes.items() if name not in UNUSED.get(self.table, ())}
        return [folded(title)[:40] for index, title in enumerate(titles) if index not in used and title.strip()]

    def reason_to_skip(self, cells: Sequence[str]) -> str | None:
        """Return why this line is no row of the table, or None if it is one."""
        row = self.values_in(cells)
        if not any(map(str.strip, row.values())):
            return "it has no text in a known column"
        number, document = (row.get(name, "").strip() for name in (NUMBER, "applyer_page_code"))
        if _is_code(number) and any(value_parsers.moment(text) for name, text in row.items() if name != NUMBER):
            return None
        if is_labelled(cells) and not recognized(plain_code(document)):
            return FOOTER
        if _is_code(number) or _is_code(document):
            return None
        if self.table == CASES:
            is_row = len(set(filter(None, row.values()))) >= _FULL_ROW and value_parsers.moment(
                row.get("apply_date", "")
            )
        else:
            # a result that has lost its number must not pass for the date below a list
            is_row = not row.get(NUMBER) and value_parsers.moment(row.get(NEEDED[self.table][0], ""))
        return FOOTER if not is_row and is_footer(cells) else None

    @property
    def error_message(self) -> str:
        """The error message that names the missing columns."""
        if not self.indexes:
            return "this is no table of cases: it has no column project_no (办件编号)"
        missing = ", ".join(both_names(self.table, name) for name in self.missing)
        return f"these columns are missing: {missing}. Name yours with --columns"


def _is_code(cell: str) -> bool:
    return bool(_CODE.fullmatch(cell)) and (cell.isdigit() or value_parsers.moment(cell) is None)


def find_header(rows: Sequence[Row], columns: Columns) -> Header:
    """Return the row that names most columns. Above it there may be a title, and names that span several columns."""
    found = [_header(at, cells, table, columns) for at, (_, cells) in enumerate(rows) for table in TABLES]
    return max(found, key=lambda each: each.rank, default=Header(CASES, 0, {}))


def _header(at: int, cells: Sequence[str], table: str, columns: Columns) -> Header:
    # what the file of --columns explains goes first
    explained = [columns.meant(cell) for cell in cells]
    indexes = {name: index for index, name in enumerate(explained) if name and name in columns_of(table)}
    words = ["" if name else word(cell) for cell, name in zip(cells, explained, strict=True)]
    for column in columns_of(table):
        title = next((name for name in _words_of(table, column) if name in words), None)
        if column not in indexes and title is not None:
            indexes[column] = words.index(title)
    if table == CASES and indexes:
        indexes |= {name: index for index, name in enumerate(explained) if name and name.startswith(ANSWER)}
        indexes = dict.fromkeys(columns.always, _NOWHERE) | indexes
    return Header(table, at, indexes)


@cache
def _words_of(table: str, column: str) -> tuple[str, ...]:
    return tuple(map(word, names_of(table, column)))


def both_names(table: str, column: str) -> str:
    """Return the English and the Chinese name of a column."""
    return f"{column} ({names_of(table, column)[1]})"
