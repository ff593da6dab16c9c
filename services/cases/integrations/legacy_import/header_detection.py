"""Tells the reader of tables what the tables of a legacy system look like: their headings, and which lines are rows."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final

from chassis.formats.spreadsheets.cells import plain_code
from chassis.formats.spreadsheets.footers import is_footer, is_labelled
from chassis.formats.spreadsheets.layouts import WITH_REMARK, Column, Layout, Match
from chassis.formats.spreadsheets.review import Reason
from onehall.contracts.identity_documents import recognized
from services.cases.integrations.legacy_import import value_parsers
from services.cases.integrations.legacy_import.column_mapping import Columns
from services.cases.integrations.legacy_import.export_layouts import (
    ANSWER,
    ASSIGNEE,
    CASES,
    END,
    NEEDED,
    NUMBER,
    REMARK,
    columns_of,
    names_of,
)

_IN_ANY_TABLE: Final = (ASSIGNEE, REMARK, "missing")
_FULL_ROW: Final = 4
"""A line with a date and this many different values is a case, unless it begins with a label."""
_CODE: Final = re.compile(r"(?=.*[0-9]{4})[-+*()/.,'=\"\s\w]+", re.ASCII)


class ExportLayout(Layout):
    """One of the `TABLES`. A column whose value is always the same is not required."""

    # applicants write 同上 for their own answer before, and the row above is somebody else's case
    reads_ditto = False

    def __init__(self, table: str, explained: Columns) -> None:
        self.table = table
        self._explained = explained
        self.needed = [name for name in (NUMBER, *NEEDED[table]) if table != CASES or name not in explained.always]
        super().__init__(
            [Column(name, name, names_of(table, name), is_required=name in self.needed) for name in columns_of(table)]
        )

    def match(self, headings: Sequence[str]) -> Iterator[Match]:
        # what the file of --columns explains goes first
        meant = [self._explained.meant(heading) for heading in headings]
        for match in super().match(["" if name else heading for heading, name in zip(headings, meant, strict=True)]):
            # 办结时间（预计） must not end a case
            if match.rank < WITH_REMARK or (match.key in self.needed and match.key != END):
                yield match
        for at, name in enumerate(meant):
            if name and name.startswith(ANSWER) and self.table == CASES:
                # an export names the fields of its own items
                self.columns.setdefault(name, Column(name, name, kind="code"))
            if name and name in self.columns:
                yield Match(-1, name, at)

    def rank(self, matches: Sequence[Match]) -> tuple[int, bool, int]:
        keys = {match.key for match in matches}
        return len(keys.difference(_IN_ANY_TABLE)), bool(keys) and keys.issuperset(self.needed), 0

    def reason_to_skip(self, values: Mapping[str, str], cells: Sequence[str]) -> Reason | None:
        if not values:
            return "empty"
        number, document = (values.get(name, "").strip() for name in (NUMBER, "applyer_page_code"))
        if _is_code(number) and any(value_parsers.moment(text) for name, text in values.items() if name != NUMBER):
            return None
        if is_labelled(cells) and not recognized(plain_code(document)):
            return "footer"
        if _is_code(number) or _is_code(document):
            return None
        if self.table == CASES:
            is_row = len(set(values.values())) >= _FULL_ROW and value_parsers.moment(values.get("apply_date", ""))
        else:
            # a result that has lost its number must not pass for the date below a list
            is_row = not number and value_parsers.moment(values.get(NEEDED[self.table][0], ""))
        return "footer" if not is_row and is_footer(cells) else None

    def explain_missing(self, found: Iterable[str]) -> str:
        """Return the error message for a table with only these columns, or an empty text if none is missing."""
        keys = set(found)
        if not keys:
            return "this is no table of cases: it has no column project_no (办件编号)"
        missing = ", ".join(f"{name} ({names_of(self.table, name)[1]})" for name in self.needed if name not in keys)
        return f"these columns are missing: {missing}. Name yours with --columns" if missing else ""


def _is_code(cell: str) -> bool:
    return bool(_CODE.fullmatch(cell)) and (cell.isdigit() or value_parsers.moment(cell) is None)
