"""Finds the sheets, headings and rows in a workbook as an office has saved it. What it leaves out gets a notice."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from functools import cache
from itertools import chain, islice
from typing import Final

from xlsxwriter.utility import xl_col_to_name

from chassis.util.spreadsheets import table_reader
from chassis.util.spreadsheets.cells import folded, word
from chassis.util.spreadsheets.footers import is_footer
from chassis.util.spreadsheets.table_reader import BrokenTable, Table
from gateway.city_workbook.import_plan import Origin, Plan, cell_of, message
from gateway.city_workbook.layout import LAYOUTS, Layout
from onehall.contracts import typed

_HEADING_ROWS: Final = 30
"""The headings are in one of so many first rows."""
_MAX_CELL: Final = 6_000
_REMARK: Final = re.compile(r"\(.*\)|\[.*\]|【.*】|[★※]")
_FORMULA_ERROR: Final = re.compile(r"#(?:N/A|[A-Z/0]+[!?])|Err:[0-9]+")
# the name of an office alone is also how a list is signed
_OFFICE_NAME: Final = re.compile(r"[^:：。]*(?:[局厅委会办室处科所]|中心|政府)(?:\s*[(（].*[)）])?")
_COUNT: Final = re.compile(r"[0-9]*[人个条]?")
_OUR_NOTES: Final = {sheet.note for sheet in LAYOUTS} | {column.note for sheet in LAYOUTS for column in sheet.columns}


class TooManyRows(Exception):
    """Reading has stopped, and the plan has the error."""


@dataclass(slots=True)
class Row:
    """A row with the texts of its cells by their columns' keys. Its errors and notices go into the plan."""

    plan: Plan
    origin: Origin
    cells: dict[str, str]

    def __getitem__(self, key: str) -> str:
        return self.cells.get(key, "")

    def cell(self, key: str) -> str:
        return cell_of(self.plan, self.origin, key)

    def refuse(self, key: str, rule: str, **values: object) -> None:
        self.plan["errors"].append(message(rule, self.origin["sheet"], self.cell(key), **values))

    def note(self, key: str, rule: str, **values: object) -> None:
        self.plan["notices"].append(message(rule, self.origin["sheet"], self.cell(key), **values))


@dataclass(frozen=True, slots=True)
class _Headings:
    """`columns` has the indexes of each key's columns. There are several if a heading is merged or repeated."""

    layout: Layout
    index: int
    cells: list[str]
    columns: dict[str, list[int]]

    @property
    def missing(self) -> list[str]:
        return [each.heading for each in self.layout.columns if each.is_required and each.key not in self.columns]


def read(content: bytes, plan: Plan) -> dict[str, list[Row]]:
    """Return the rows of each kind of sheet that the workbook has. Raise `BrokenTable` and `TooManyRows`."""
    found: dict[str, list[Row]] = {}
    for table in _tables(content):
        first = list(islice(table.rows, _HEADING_ROWS))
        headings = _find_headings(table.name, first)
        if headings is None or headings.missing:
            _skip_sheet(plan, table, headings, has_rows=bool(first))
            continue
        plan["columns"][table.name] = {key: xl_col_to_name(at[0]) for key, at in headings.columns.items()}
        for number, cells in first[: headings.index]:
            if not set(filter(None, cells)) <= _OUR_NOTES:
                plan["notices"].append(message("title", table.name, str(number)))
        rows = found.setdefault(headings.layout.kind, [])
        for row in _rows(plan, table.name, headings, chain(first[headings.index + 1 :], table.rows)):
            rows.append(row)
            if len(rows) > headings.layout.max_rows:
                row.refuse("name", f"too-many-{headings.layout.kind}")
                raise TooManyRows
    return found


def _tables(content: bytes) -> Iterator[Table]:
    """Yield the sheets of a workbook, or a CSV file as one sheet with the separator that gives the most headings."""
    readings = []
    for table in table_reader.tables(content, shows_errors=True):
        if not table.is_text:
            yield table
            continue
        with suppress(BrokenTable):
            first = list(islice(table.rows, _HEADING_ROWS))
            if headings := _find_headings("", first):
                readings.append((len(headings.columns), Table(chain(first, table.rows), True, "CSV")))
    if readings:
        yield max(readings, key=lambda reading: reading[0])[1]


def _skip_sheet(plan: Plan, table: Table, headings: _Headings | None, *, has_rows: bool) -> None:
    layout = _layout_named(table.name)
    if table.is_hidden:
        plan["notices"].append(message("hidden-sheet", table.name))
    elif layout and has_rows:
        missing = (headings or _Headings(layout, 0, [], {})).missing
        plan["errors"].append(message("no-column", table.name, headings="、".join(missing)))
    elif headings and len(headings.columns) > 1:
        plan["notices"].append(message("incomplete-sheet", table.name, headings="、".join(headings.missing)))
    elif has_rows:
        plan["notices"].append(message("other-sheet", table.name))


def _layout_named(sheet: str) -> Layout | None:
    name = re.sub(r"^[0-9.、]+|(?:信息|一览)?表?$", "", word(sheet))
    return next((layout for layout in LAYOUTS if name in layout.names.split()), None)


def _find_headings(sheet: str, rows: list[table_reader.Row]) -> _Headings | None:
    """Return the first row with the most headings. The sheet's name says which kind it is, or else its headings."""
    named = _layout_named(sheet)
    candidates = [
        _Headings(layout, index, cells, _columns(layout, cells))
        for index, (_, cells) in enumerate(rows)
        for layout in ([named] if named else LAYOUTS)
    ]
    # one heading such as 名称 does not show what an unnamed sheet lists
    enough = [each for each in candidates if len(each.columns) > (0 if named else 1)]
    return max(enough, key=lambda each: (len(each.columns), not each.missing), default=None)


def _columns(layout: Layout, cells: list[str]) -> dict[str, list[int]]:
    written = [_REMARK.sub("", word(cell[:_MAX_CELL])) for cell in cells]
    columns = {}
    for column in layout.columns:
        if heading := next((each for each in _spellings(column.key, column.headings) if each in written), None):
            columns[column.key] = [index for index, each in enumerate(written) if each == heading]
    return columns


@cache
def _spellings(key: str, headings: str) -> list[str]:
    return [word(each) for each in (*headings.split(), key)]


def _rows(plan: Plan, sheet: str, headings: _Headings, rows: Iterable[table_reader.Row]) -> Iterator[Row]:
    known = set(chain(*headings.columns.values()))
    unknown: set[int] = set()
    for number, raw in rows:
        cells = [_cleaned(cell) for cell in raw]
        if not any(cells):
            continue
        texts = {
            key: list(dict.fromkeys(cells[index] for index in indexes if index < len(cells) and cells[index]))
            for key, indexes in headings.columns.items()
        }
        row = Row(plan, Origin(sheet=sheet, row=number), {key: each[0] for key, each in texts.items() if each})
        if reason := _why_no_entry(row, headings, cells):
            plan["notices"].append(message(reason, sheet, str(number)))
            continue
        unknown |= {index for index, cell in enumerate(cells) if cell and index not in known}
        _check_cells(row, headings.layout, texts)
        yield row
    for index in sorted(unknown):
        heading = folded(headings.cells[index]) if index < len(headings.cells) else ""
        rule = "other-column" if heading else "unnamed-column"
        plan["notices"].append(message(rule, sheet, xl_col_to_name(index), heading=heading))


def _cleaned(cell: str) -> str:
    """Remove invisible characters. Line breaks stay, because they separate names and opening hours."""
    lines = (" ".join(line.split()) for line in typed.text(cell).splitlines())
    return "\n".join(filter(None, lines))


def _why_no_entry(row: Row, headings: _Headings, cells: list[str]) -> str:
    columns = [each for each in headings.layout.columns if each.key in headings.columns]
    name = row["name"]
    if all(row[each.key] == each.example for each in columns):
        return "example"
    if not row.cells:
        return "no-data"
    is_merged = len(row.cells) > 1 and set(row.cells.values()) == {name}
    if is_merged or name == _cleaned(headings.cells[headings.columns["name"][0]]):
        return "subheading"
    if _COUNT.fullmatch(name):
        # a role such as 审批人员 reads like the label of a signature
        is_incomplete = not name and any(each.is_required and row[each.key].isalpha() for each in columns)
        is_office = not name and len(row.cells) > 1 and ":" not in word("".join(cells))
        return "footer" if is_footer(cells) and not (is_incomplete or is_office) else ""
    return "footer" if is_footer([name]) and not _OFFICE_NAME.fullmatch(name) and _is_remark(row) else ""


def _is_remark(row: Row) -> bool:
    """A name with a full stop or a colon is no remark if it has a region or a role beside it."""
    return not any(row[key].isalpha() and not is_footer([row[key]]) for key in ("region", "department"))


def _check_cells(row: Row, layout: Layout, texts: dict[str, list[str]]) -> None:
    """Refuse the cells that no column accepts. They are empty afterwards, so that they cause no further errors."""
    for column in layout.columns:
        text, rule = row[column.key], ""
        if len(texts.get(column.key, ())) > 1:
            rule = "two-columns"
        elif _FORMULA_ERROR.fullmatch(text):
            rule = "formula"
        elif len(text) > _MAX_CELL:
            rule = "too-long"
        elif text and text == column.example and column.is_invented:
            rule = "still-example"
        elif column.is_required and not text:
            rule = "required"
        if rule:
            row.refuse(column.key, rule, heading=column.heading)
            row.cells.pop(column.key, None)
