"""Reads the tables of a file by our columns, cleans their cells, and reports the rows that are left out."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Final

from chassis.formats.spreadsheets import table_reader
from chassis.formats.spreadsheets.amounts import parse_amount
from chassis.formats.spreadsheets.cells import folded, is_error, plain_code
from chassis.formats.spreadsheets.column_choice import has_mark
from chassis.formats.spreadsheets.marks import Mark
from chassis.formats.spreadsheets.review import Review
from chassis.formats.spreadsheets.sheet_reader import SheetReader, SheetRow, TooManyRows, open_sheets
from chassis.formats.spreadsheets.table_reader import BrokenTable
from onehall.contracts import typed
from services.cases.catalogue.data_import.columns import ColumnMapping, known_words, label_of
from services.cases.catalogue.data_import.guide_layout import NAMES, GuideLayout, split_remark
from services.cases.catalogue.data_import.report import Heading, Line, Report
from services.cases.catalogue.text_cleanup import UNWRITABLE, is_none, plain_text, says_nothing_needed

Content = bytes | list[table_reader.Table]
"""A file, or the sheets of a workbook that a sandbox has read."""

MAX_ROWS: Final = 100_000
CORE: Final = ("item_code", "name", "department", "region", "kind")
_CODES: Final = ("item_code", "variant_code", "region", "row_guid", "task_guid", "condition_guid", "material_guid")
OWN_SERVICE: Final = frozenset(("item_code", "variant_code", "task_guid", "name", "main_item"))
"""A row without any of these belongs to the service above."""
NO_MATERIAL: Final = "no_material"
"""The cell of a row whose material is 无需材料. No table has such a column."""
_LEVELS: Final = ({"situation"}, {"variant"}, OWN_SERVICE)
_ERROR_PAGE: Final = re.compile(
    r"<!doctype|<html|[45]0[0-4] (?:not found|forbidden|bad gateway|internal|service|gateway)", re.IGNORECASE
)


@dataclass(slots=True)
class Row:
    """The cells that say something, by our columns. A missing one reads as an empty text."""

    line: Line
    cells: dict[str, str]

    def __getitem__(self, column: str) -> str:
        return self.cells.get(column, "")

    @property
    def name(self) -> str:
        return self["variant"] or self["name"] or self["main_item"]


@dataclass(slots=True, eq=False)
class Table:
    """`line` is that of the header. `units` are those in headings, such as 承诺时限（工作日）."""

    line: Line
    headings: list[str]
    columns: dict[str, int] = field(default_factory=dict)
    twice: set[str] = field(default_factory=set)
    units: dict[str, str] = field(default_factory=dict)
    more_materials: list[int] = field(default_factory=list)
    rows: list[Row] = field(default_factory=list)

    def missing(self, mapping: ColumnMapping) -> list[str]:
        """Return the columns without which this is no list of services."""
        present = {*self.columns, *mapping.always, *(["name"] if self.columns.keys() & NAMES else [])}
        needed = {"name", "department", "region"} - present
        return [column for column in CORE if column in needed or column in self.twice]


class TableReader:
    def __init__(self, mapping: ColumnMapping, report: Report) -> None:
        self._mapping, self._report = mapping, report
        self._layout = GuideLayout(mapping)
        self._files = 0

    def read(self, file: str, content: Content) -> list[Table]:
        """Return the table of a text file, or those of a workbook's visible sheets."""
        self._files += 1
        try:
            readings = table_reader.tables(content) if isinstance(content, bytes) else content
            sheets = open_sheets(readings, [self._layout], self._list_choices())
            visible = [sheet for sheet in sheets if not sheet.table.is_hidden]
            tables = [
                self._read_sheet(f"{file}[{sheet.table.name}]" if visible[1:] else file, sheet) for sheet in visible
            ]
        except BrokenTable as broken:
            self._report.errors.append((Line(file, broken.args[0]), broken.args[1]))
            return []
        except TooManyRows as many:
            self._report.error(Line(file, many.args[0]), "more than {count:,} rows; split the list", count=MAX_ROWS)
            return []
        if first := next((sheet for sheet in visible if sheet.headings.rows), None):
            first.review["other_sheets"] = [sheet.table.name for sheet in sheets if sheet.table.is_hidden]
        return [table for table in tables if table.headings] or [Table(Line(file, 1), [])]

    def _list_choices(self) -> dict[str, str] | None:
        """The ids of doubts begin with the number of their file, because one page asks about all files."""
        if self._mapping.choices is None:
            return None
        prefix = f"{self._files}-"
        return {name.removeprefix(prefix): value for name, value in self._mapping.choices.items()}

    def _read_sheet(self, name: str, sheet: SheetReader) -> Table:
        rows = list(sheet.rows(skips_marked=self._mapping.skips_marked, max_rows=MAX_ROWS)) if sheet.indexes else []
        if not sheet.headings.rows:
            return self._describe_unknown(name, sheet)
        table = _begin_table(name, sheet)
        self._report_review(name, sheet.review)
        for row in self._without_dependents(name, rows, sheet.marked_rows):
            line = Line(name, row.line)
            for cell in row.unreadable:
                self._report.has_unreadable_cells = True
                self._report.warn(
                    line,
                    "cell {cell} has no readable value, such as #N/A or a picture; enter the value,"
                    " or correct the formula",
                    cell=cell,
                )
            if not row.unreadable and self._skips(line, row.values):
                continue
            if sheet.is_misaligned(row, CORE):
                counts = {"count": len(row.cells), "width": len(table.headings)}
                self._report.error(line, "this line has {count} cells, but the header has {width}", **counts)
                continue
            cells = row.values | _spell_fee(table, row)
            cleaned = {column: text for column, cell in cells.items() if (text := self._clean(line, column, cell))}
            if "material" not in cleaned and says_nothing_needed(quote := plain_text(cells.get("material", ""))):
                cleaned[NO_MATERIAL] = quote
            table.rows += self._rows_of(table, Row(line, table.units | cleaned), row.cells)
            if len(table.rows) > MAX_ROWS:
                raise TooManyRows(row.line)
        self._report_headings(table, (row.cells for row in rows))
        return table

    def _describe_unknown(self, name: str, sheet: SheetReader) -> Table:
        """Report the widest of the first rows as the headings, so that the operator can explain them."""
        number, headings = max(sheet.first, key=lambda row: len(row[1]), default=(1, []))
        table = Table(Line(name, number), headings)
        self._report_headings(table, (cells for line, cells in sheet.list_lines() if line > number))
        return table

    def _report_review(self, name: str, review: Review) -> None:
        # each of these lines gets an error or a warning
        review["faults"].clear()
        review["sheet"] = name
        for doubt in review["doubts"]:
            doubt["id"] = f"{self._files}-{doubt['id']}"
        self._report.reviews[name] = review
        self._report.is_partial |= any(group["reason"] == "hidden" for group in review["left_out"])
        if self._mapping.choices is not None:
            return
        # scripts read the command's line for each skipped row
        for group in review["left_out"]:
            for line in (Line(name, number) for number in group["lines"]):
                if group["reason"] == "empty":
                    self._report.skip(line, "it has no text in a column of the list")
                elif group["reason"] in ("hidden", "struck"):
                    self._report.skip(line, "it is hidden or struck through")
                elif group["reason"] not in ("title", "headings"):
                    self._report.skip(line, "a total, a signature or a remark")
        review["left_out"] = [group for group in review["left_out"] if group["reason"] in ("title", "headings")]

    def _report_headings(self, table: Table, rows: Iterable[list[str]]) -> None:
        filled = Counter(index for cells in rows for index, cell in enumerate(cells) if cell.strip())
        columns = {index: column for column, index in table.columns.items()}
        columns |= dict.fromkeys(table.more_materials, "material")
        self._report.headings[table.line.table] = [
            Heading(folded(plain_text(text))[:60] or f"#{index + 1}", columns.get(index), filled[index])
            for index, text in enumerate(table.headings)
            if text.strip() or filled[index]
        ]
        for column in sorted(table.twice.difference(CORE)):
            self._report.warn(table.line, "{column} is there twice; the first one is read", column=label_of(column))

    def _without_dependents(self, name: str, rows: list[SheetRow], left_out: list[SheetRow]) -> Iterator[SheetRow]:
        """Skip the rows that continue a service, variant or situation that is left out: they would join another."""
        left_out_lines = {row.line for row in left_out}
        left_out_level = 0
        for row in sorted(rows + left_out, key=lambda row: row.line):
            if row.line in left_out_lines:
                left_out_level = max(left_out_level, _find_level(row))
            elif left_out_level and _find_level(row) < left_out_level:
                self._report.skip(Line(name, row.line), "it continues a row that is hidden or struck through")
            else:
                left_out_level = 0
                yield row

    def _rows_of(self, table: Table, row: Row, cells: list[str]) -> Iterator[Row]:
        """Yield a row once for each column with a material, such as 材料1 and 材料2."""
        yield row
        for index in table.more_materials:
            if cell := "".join(cells[index : index + 1]).strip():
                yield Row(row.line, row.cells | {"material": self._clean(row.line, "material", cell)})

    def _skips(self, line: Line, picked: dict[str, str]) -> bool:
        """Return whether this row only stands in for a service, and report why."""
        if any(_ERROR_PAGE.match(picked.get(column, "").strip()) for column in CORE):
            self._report.skip(line, "it is an error page, not a service")
        elif picked.keys() >= set(CORE) and (self._are_none(picked, *NAMES) or self._are_none(picked, "department")):
            self._report.skip(line, "its name or its department is only a placeholder")
        else:
            return False
        return True

    def _are_none(self, picked: dict[str, str], *columns: str) -> bool:
        texts = [
            self._mapping.always.get(each) or self._mapping.explain(each, picked.get(each, "")) for each in columns
        ]
        return any(map(folded, texts)) and all(map(is_none, texts))

    def _clean(self, line: Line, column: str, cell: str) -> str:
        if self._report.has_unreadable_cells and is_error(cell):
            return cell
        text = typed.characters(cell)
        if column in ("name", "main_item", "department") and UNWRITABLE.search(folded(text)):
            self._report.error(line, "{column} contains a control character", column=column)
        text = plain_code(text) or text if column in _CODES else plain_text(text)
        if column in CORE or column in NAMES:
            text = folded(text)
        if (explained := self._mapping.explain(column, text)) != text:
            self._report.note_reading(line, column, text, f"{explained} ({self._report.name_mapping()})")
        if is_none(explained):
            self._report.note_reading(line, column, explained, self._report.text("none"))
            return ""
        return explained


def _begin_table(name: str, sheet: SheetReader) -> Table:
    texts = sheet.headings.texts
    table = Table(Line(name, sheet.headings.line), texts)
    for column, (first, *others) in sorted(sheet.indexes.items(), key=lambda entry: entry[1][0]):
        table.columns[column] = first
        for index in others:
            if column == "material" and texts.index(texts[index]) == index:
                table.more_materials.append(index)
            elif not has_mark(sheet.headings, index, Mark.FROM_LEFT):
                table.twice.add(column)
        remark = split_remark(texts[first])
        if column.endswith("_days") and remark and remark[1] in known_words("day_unit"):
            table.units[column.replace("_days", "_unit")] = remark[1]
    return table


def _find_level(row: SheetRow) -> int:
    """Return how much of what the rows below inherit this row names itself."""
    return max((level for level, columns in enumerate(_LEVELS, 1) if columns & row.values.keys()), default=0)


def _spell_fee(table: Table, row: SheetRow) -> dict[str, str]:
    """A guide may quote its fee, so the list's own words stay, unless the reader has converted the number."""
    read = parse_amount(row["fee"]) if row["fee"] else None
    if read is None or read.unit:
        return {}
    cell = row.cells[table.columns["fee"]]
    written = parse_amount(cell)
    return {"fee": cell if written and written.number == read.number else f"{row['fee']}元"}
