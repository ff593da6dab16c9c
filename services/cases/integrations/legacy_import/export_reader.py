"""Reads the export of a legacy system: CSV, workbooks and JSON, in the tables that it has (`tables`).

Each row keeps its file and line, so that whoever corrects the file finds it.
"""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import chain, islice
from typing import Any, Final, NamedTuple

from chassis.util.spreadsheets import table_reader
from chassis.util.spreadsheets.table_reader import BrokenTable, Table, tables
from onehall.contracts import typed
from onehall.contracts.encodings import decode
from services.cases.integrations.legacy_import import status_mapping
from services.cases.integrations.legacy_import.column_mapping import Columns
from services.cases.integrations.legacy_import.export_layouts import ANSWER, CASES, STATE
from services.cases.integrations.legacy_import.header_detection import ROWS, Header, find_header

MAX_ROWS: Final = 200_000
"""The maximum number of rows in all files of a run. They are in memory together."""
_LIKELY_A_LIST: Final = 3
"""A sheet with this many known columns is meant as a table, even if a needed one is missing."""

_NOTHING: Final = re.compile(r"(?:\\N|NULL|null|\(null\)|None|(?:0000-00-00|1900[-/]0?1[-/]0?1)(?:[ T][0:.]+)?)?")
"""Matches the ways in which databases write that a cell is empty. SQL Server makes the first day of 1900 of an empty
date."""
_WHOLE: Final = re.compile(r"\A([0-9]+)\.0\Z")
"""Matches a code or a day to which a program has added `.0`, because other cells of the column are empty."""
_WRAPPED: Final = re.compile(r'\s*\{\s*"[^"]*"\s*:\s*(?=\[)')
"""Matches the beginning of a file whose rows are the list in a single object, as some programs export them."""
_BETWEEN: Final = re.compile(r"[\s,\[\]]*")


class TooManyRows(ValueError):
    """The files have more than `MAX_ROWS` rows."""


class FileIssue(NamedTuple):
    """Something that is wrong in a file. Line 0 stands for the whole file. The reason has no personal data."""

    file: str
    line: int
    reason: str

    def __str__(self) -> str:
        return f"{self.file}:{self.line}: {self.reason}" if self.line else f"{self.file}: {self.reason}"


class Row(NamedTuple):
    """One row: the values of its known columns, without the empty ones. The answers to a form are under `form.`.
    `state_word` is the state as the file has it."""

    file: str
    line: int
    values: Mapping[str, Any]
    state_word: str = ""

    def issue(self, reason: str) -> FileIssue:
        return FileIssue(self.file, self.line, reason)


@dataclass(frozen=True, slots=True)
class Export:
    """Everything that was read. `rows` has the rows of each table, also if it has none. `errors` are about files and
    rows that could not be read, and `broken_sheets` about lists of cases in a workbook that lack a column. `remarks`
    name the sheets, columns and lines that are skipped."""

    rows: dict[str, list[Row]] = field(default_factory=dict)
    errors: list[FileIssue] = field(default_factory=list)
    broken_sheets: list[FileIssue] = field(default_factory=list)
    remarks: list[FileIssue] = field(default_factory=list)

    def count_states(self) -> Counter[tuple[str, str | None]]:
        """Count the cases by the word for their state, and the state as which it is read."""
        rows = (row for row in self.rows.get(CASES, ()) if row.state_word)
        return Counter((row.state_word[:40], status_mapping.state(str(row.values[STATE]))) for row in rows)


def read(files: Iterable[tuple[str, bytes]], columns: Columns) -> Export:
    """Read files, each given by its name and content. Raise `TooManyRows` before any row is interpreted."""
    export = Export()
    for name, content in files:
        file = _File(name, columns, export)
        try:
            if content.lstrip(b"\xef\xbb\xbf \t\r\n")[:1] in (b"{", b"["):
                file.read_objects(decode(content))
            else:
                file.read_tables(content)
        except BrokenTable as broken:
            file.add_error(*broken.args)
        except UnicodeDecodeError:
            file.add_error(0, "the text is damaged; export it again")
    for table, rows in export.rows.items():
        for at, row in enumerate(rows):
            rows[at] = _cleaned(row, columns, is_case=table == CASES)
    return export


def _cleaned(row: Row, columns: Columns, *, is_case: bool) -> Row:
    values = {name: value for name, each in row.values.items() if (value := _value(each)) is not None}
    state_word = str(values.get(STATE, ""))
    return Row(row.file, row.line, columns.completed(values, is_case=is_case), state_word)


class _Sheet(NamedTuple):
    """A table whose first rows were read to find its header."""

    header: Header
    first: Sequence[table_reader.Row]
    table: Table


@dataclass(frozen=True, slots=True)
class _File:
    name: str
    columns: Columns
    export: Export

    def add_error(self, line: int, reason: str) -> None:
        self.export.errors.append(FileIssue(self.name, line, reason))
        self._require_room()

    def remark(self, line: int, reason: str) -> None:
        self.export.remarks.append(FileIssue(self.name, line, reason))
        self._require_room()

    def _require_room(self) -> None:
        export = self.export
        if max(sum(map(len, export.rows.values())), len(export.errors), len(export.remarks)) > MAX_ROWS:
            raise TooManyRows

    def read_tables(self, content: bytes) -> None:
        found = list(self._sheets(content))
        if not found:
            raise BrokenTable(0, "this is not valid CSV")
        best = max(found, key=lambda sheet: sheet.header.rank)
        if best.header.missing:
            # an error in the first lines is the better explanation
            next(best.table.rows, None)
            raise BrokenTable(best.first[best.header.at][0] if best.header.indexes else 0, best.header.error_message)
        # a text is one table, and only one separator is right
        sheets = [best] if best.table.is_text else [each for each in found if each.first or each.table.is_hidden]
        has_several = sum(bool(each.first) for each in sheets) > 1
        for sheet in sheets:
            is_named = has_several or sheet.table.is_hidden
            file = replace(self, name=f"{self.name}[{sheet.table.name}]") if is_named else self
            file.read_sheet(sheet)

    def read_sheet(self, sheet: _Sheet) -> None:
        header = sheet.header
        if sheet.table.is_hidden:
            self.remark(0, "skipped: this sheet is hidden")
        elif not header.missing:
            try:
                self._read_rows(sheet)
            except BrokenTable as broken:
                line, reason = broken.args
                self.add_error(line, f"{reason}. The rest of the file was not read")
        elif header.table == CASES and header.rank[0] >= _LIKELY_A_LIST:
            self.export.broken_sheets.append(FileIssue(self.name, sheet.first[header.at][0], header.error_message))
        else:
            self.remark(sheet.first[0][0], "skipped: this sheet has no columns of a case")

    def _sheets(self, content: bytes) -> Iterator[_Sheet]:
        for table in tables(content):
            if table.is_text:
                first, rest = table_reader.read_ahead(_filled(table), ROWS)
            else:
                rest = _filled(table)
                first = list(islice(rest, ROWS))
            yield _Sheet(find_header(first, self.columns), first, replace(table, rows=rest))

    def _read_rows(self, sheet: _Sheet) -> None:
        header, titles = sheet.header, sheet.first[sheet.header.at][1]
        self.export.rows.setdefault(header.table, [])
        self._name_ignored(header, titles)
        # printed lists repeat the header on each page
        rows = (row for row in chain(sheet.first[header.at + 1 :], sheet.table.rows) if row[1] != titles)
        first, rest = table_reader.read_ahead(rows, MAX_ROWS + 1)
        # counting rows is much quicker than converting their cells
        if len(first) > MAX_ROWS and not header.reason_to_skip(first[-1][1]):
            raise TooManyRows
        for line, cells in chain(first, rest):
            if reason := header.reason_to_skip(cells):
                self.remark(line, f"skipped: {reason}")
            elif sheet.table.is_text and (len(cells) < header.min_cells or any(map(str.strip, cells[len(titles) :]))):
                self.add_error(line, f"the line has {len(cells)} cells, but the header has {len(titles)}")
            else:
                self._add(header, line, header.values_in(cells))

    def _name_ignored(self, header: Header, titles: Sequence[str]) -> None:
        if ignored := header.list_ignored(titles):
            self.remark(0, f"these columns are ignored: {', '.join(ignored)}")

    def read_objects(self, text: str) -> None:
        """Read JSON: one object on each line, or a list of objects."""
        headers: dict[tuple[str, ...], Header] = {}
        for line, parsed in _objects(text):
            if not isinstance(parsed, dict):
                raise BrokenTable(line, "this is no JSON object")
            form = parsed.pop("form", None)
            names = tuple(parsed)
            if names not in headers:
                headers[names] = find_header([(line, list(names))], self.columns)
                self._name_ignored(headers[names], () if headers[names].missing else names)
            header = headers[names]
            if header.missing:
                self.add_error(line, header.error_message)
                continue
            answers = {f"{ANSWER}{name}": value for name, value in form.items()} if isinstance(form, dict) else {}
            self._add(header, line, header.values_in([_plain(value) for value in parsed.values()]) | answers)

    def _add(self, header: Header, line: int, values: Mapping[str, Any]) -> None:
        self.export.rows.setdefault(header.table, []).append(Row(self.name, line, values))
        self._require_room()


def _filled(table: Table) -> Iterator[table_reader.Row]:
    # spreadsheet programs save empty rows below a list as lines of commas
    return (row for row in table.rows if any(cell.strip() for cell in row[1]))


def _value(cell: Any) -> Any:
    """Return what a cell says, or None if it is empty. Answers to a form need not be texts in JSON."""
    if not isinstance(cell, str):
        return cell
    text = _WHOLE.sub(r"\1", typed.characters(cell).strip())
    return None if _NOTHING.fullmatch(text) else text


def _plain(value: Any) -> str:
    return "" if value is None else value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)


def _objects(text: str) -> Iterator[tuple[int, Any]]:
    """Yield each value with its line."""
    decoder, line, counted = json.JSONDecoder(), 1, 0
    wrapped = _WRAPPED.match(text)
    at = _after(_BETWEEN, text, wrapped.end() if wrapped else 0)
    end = len(text.rstrip()) - (1 if wrapped else 0)
    while at < end:
        line, counted = line + text.count("\n", counted, at), at
        try:
            parsed, at = decoder.raw_decode(text, at)
        except (json.JSONDecodeError, RecursionError) as error:
            raise BrokenTable(line, "this is not valid JSON") from error
        yield line, parsed
        at = _after(_BETWEEN, text, at)


def _after(pattern: re.Pattern[str], text: str, at: int) -> int:
    found = pattern.match(text, at)
    return found.end() if found else at
