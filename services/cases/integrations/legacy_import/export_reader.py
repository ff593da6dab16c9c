"""Reads the export of a legacy system: CSV, workbooks and JSON, in the tables that it has (`tables`).

Each row keeps its file and line, so that whoever corrects the file finds it.
"""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import islice
from typing import Any, Final, NamedTuple

from chassis.formats.spreadsheets.cells import folded
from chassis.formats.spreadsheets.review import Review
from chassis.formats.spreadsheets.review_text import ReviewText
from chassis.formats.spreadsheets.sheet_reader import SheetReader, SheetRow, TooManyRows, open_sheets
from chassis.formats.spreadsheets.table_reader import BrokenTable, Table, tables
from onehall.contracts import typed
from onehall.contracts.encodings import decode
from services.cases.integrations.legacy_import import status_mapping
from services.cases.integrations.legacy_import.column_mapping import Columns
from services.cases.integrations.legacy_import.export_layouts import ANSWER, CASES, STATE, TABLES, UNUSED
from services.cases.integrations.legacy_import.header_detection import ExportLayout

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


class FileIssue(NamedTuple):
    """Something that is wrong in a file. Line 0 stands for the whole file. The reason has no personal data."""

    file: str
    line: int
    reason: str

    def __str__(self) -> str:
        return f"{self.file}:{self.line}: {self.reason}" if self.line else f"{self.file}: {self.reason}"


class Row(NamedTuple):
    """One row: the values of its known columns, without the empty ones. The answers to a form are under `form.`.
    `state_word` is the state as the file has it. `unreadable` names the cells without a value, such as `C7`."""

    file: str
    line: int
    values: Mapping[str, Any]
    state_word: str = ""
    unreadable: Sequence[str] = ()

    def issue(self, reason: str) -> FileIssue:
        return FileIssue(self.file, self.line, reason)

    def list_cell_errors(self) -> list[FileIssue]:
        return [
            self.issue(f"cell {cell} has no readable value; enter it, or correct its formula")
            for cell in self.unreadable
        ]


@dataclass(frozen=True, slots=True)
class Export:
    """Everything that was read. `rows` has the rows of each table, also if it has none. `errors` are about files and
    rows that could not be read, and `broken_sheets` about lists of cases in a workbook that lack a column. `remarks`
    name the sheets, columns and lines that are skipped. `reviews` say what else there is to know about each table."""

    rows: dict[str, list[Row]] = field(default_factory=dict)
    errors: list[FileIssue] = field(default_factory=list)
    broken_sheets: list[FileIssue] = field(default_factory=list)
    remarks: list[FileIssue] = field(default_factory=list)
    reviews: dict[str, Review] = field(default_factory=dict)

    def count_states(self) -> Counter[tuple[str, str | None]]:
        """Count the cases by the word for their state, and the state as which it is read."""
        rows = (row for row in self.rows.get(CASES, ()) if row.state_word)
        return Counter((row.state_word[:40], status_mapping.state(str(row.values[STATE]))) for row in rows)


def read(files: Iterable[tuple[str, bytes]], columns: Columns, *, skips_marked: bool = False) -> Export:
    """Read files, each given by its name and content. Raise `TooManyRows` before any row is interpreted."""
    export = Export()
    layouts = [ExportLayout(table, columns) for table in TABLES]
    for name, content in files:
        file = _File(name, layouts, export, skips_marked)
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
    return Row(row.file, row.line, columns.completed(values, is_case=is_case), state_word, row.unreadable)


@dataclass(frozen=True, slots=True)
class _File:
    name: str
    layouts: Sequence[ExportLayout]
    export: Export
    skips_marked: bool

    def add_error(self, line: int, reason: str) -> None:
        self.export.errors.append(FileIssue(self.name, line, reason))
        self._require_room()

    def remark(self, line: int, reason: str) -> None:
        self.export.remarks.append(FileIssue(self.name, line, reason))
        self._require_room()

    def _require_room(self) -> None:
        export = self.export
        if max(sum(map(len, export.rows.values())), len(export.errors), len(export.remarks)) > MAX_ROWS:
            raise TooManyRows(0)

    def read_tables(self, content: bytes) -> None:
        found = open_sheets(tables(content), self.layouts, None)
        if not found:
            raise BrokenTable(0, "this is not valid CSV")
        best = max(found, key=lambda sheet: sheet.headings.rank)
        if error := self._explain_missing(best):
            # an error in the first lines is the better explanation
            list(islice(best.list_lines(), len(best.first) + 1))
            raise BrokenTable(best.headings.line, error)
        sheets = [sheet for sheet in found if sheet.first or sheet.table.is_hidden]
        has_several = sum(bool(sheet.first) for sheet in sheets) > 1
        for sheet in sheets:
            is_named = has_several or sheet.table.is_hidden
            file = replace(self, name=f"{self.name}[{sheet.table.name}]") if is_named else self
            file.read_sheet(sheet)

    def read_sheet(self, sheet: SheetReader) -> None:
        error = self._explain_missing(sheet)
        if sheet.table.is_hidden:
            self.remark(0, "skipped: this sheet is hidden")
        elif not error:
            try:
                self._read_rows(sheet)
            except BrokenTable as broken:
                line, reason = broken.args
                self.add_error(line, f"{reason}. The rest of the file was not read")
            self._report_review(sheet)
        elif self._get_layout(sheet).table == CASES and sheet.headings.rank[0] >= _LIKELY_A_LIST:
            self.export.broken_sheets.append(FileIssue(self.name, sheet.headings.line, error))
        else:
            self.remark(sheet.first[0][0], "skipped: this sheet has no columns of a case")

    def _get_layout(self, sheet: SheetReader) -> ExportLayout:
        return next(layout for layout in self.layouts if layout is sheet.layout)

    def _explain_missing(self, sheet: SheetReader) -> str:
        return self._get_layout(sheet).explain_missing(sheet.indexes)

    def _read_rows(self, sheet: SheetReader) -> None:
        layout = self._get_layout(sheet)
        self.export.rows.setdefault(layout.table, [])
        self._name_ignored(sheet)
        for row in sheet.rows(skips_marked=self.skips_marked and can_skip_marked(sheet.review), max_rows=MAX_ROWS):
            if sheet.is_misaligned(row, layout.needed):
                width = len(sheet.headings.texts)
                self.add_error(row.line, f"the line has {len(row.cells)} cells, but the header has {width}")
            elif row.unreadable:
                self._add_unreadable(layout.table, row)
            else:
                self._add(layout.table, row.line, row.values)

    def _add_unreadable(self, table: str, row: SheetRow) -> None:
        """The other cells say which case must be left out."""
        values = {key: text for key, text in row.values.items() if key not in row.unreadable.values()}
        if values:
            cells = [cell for cell, key in row.unreadable.items() if key not in UNUSED.get(table, ())]
            self._add(table, row.line, values, cells)
        else:
            self.remark(row.line, f"skipped: no readable value in {', '.join(row.unreadable)}")

    def _report_review(self, sheet: SheetReader) -> None:
        """Each skipped line gets a remark, and the review keeps the rest."""
        review, unused = sheet.review, UNUSED.get(self._get_layout(sheet).table, ())
        groups = review["left_out"]
        review["left_out"] = [group for group in groups if group["reason"] in ("title", "headings")]
        for group in groups:
            if group not in review["left_out"]:
                for line in group["lines"]:
                    self.remark(line, f"skipped: {ReviewText('en').reason(group['reason'])}")
        review["columns"] = [column for column in review["columns"] if column["key"] not in unused]
        review["ignored"] = [column for column in review["ignored"] if not column["heading"]]
        review["faults"] = []
        self.export.reviews[self.name] = review

    def _name_ignored(self, sheet: SheetReader) -> None:
        unused = UNUSED.get(self._get_layout(sheet).table, ())
        used = {indexes[0] for key, indexes in sheet.indexes.items() if key not in unused}
        if ignored := [
            folded(text)[:40] for at, text in enumerate(sheet.headings.texts) if at not in used and text.strip()
        ]:
            self.remark(0, f"these columns are ignored: {', '.join(ignored)}")

    def read_objects(self, text: str) -> None:
        """Read JSON: one object on each line, or a list of objects. Their keys are read like headings."""
        sheets: dict[tuple[str, ...], SheetReader] = {}
        for line, parsed in _objects(text):
            if not isinstance(parsed, dict):
                raise BrokenTable(line, "this is no JSON object")
            form = parsed.pop("form", None)
            names = tuple(parsed)
            if names not in sheets:
                sheets[names] = SheetReader(Table(iter([(line, list(names))]), is_text=True), self.layouts, None)
                if not self._explain_missing(sheets[names]):
                    self._name_ignored(sheets[names])
            sheet = sheets[names]
            if error := self._explain_missing(sheet):
                self.add_error(line, error)
                continue
            values = {key: _plain(parsed[names[indexes[0]]]) for key, indexes in sheet.indexes.items()}
            answers = {f"{ANSWER}{name}": value for name, value in form.items()} if isinstance(form, dict) else {}
            self._add(self._get_layout(sheet).table, line, values | answers)

    def _add(self, table: str, line: int, values: Mapping[str, Any], unreadable: Sequence[str] = ()) -> None:
        self.export.rows.setdefault(table, []).append(Row(self.name, line, values, unreadable=unreadable))
        self._require_room()


def can_skip_marked(review: Review) -> bool:
    """Only a plain list of cases may lose rows. In other tables, a hidden row may say that a case has ended."""
    keys = {column["key"] for column in review["columns"]}
    return "applyer_name" in keys and "cd_time" not in keys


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
