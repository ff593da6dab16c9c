"""Finds the tables in a file by their headers, and reads their rows by our columns."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import chain, zip_longest
from typing import Final

from chassis.util.spreadsheets import table_reader
from chassis.util.spreadsheets.cells import folded, plain_code, word
from chassis.util.spreadsheets.footers import is_footer, is_labelled
from chassis.util.spreadsheets.table_reader import BrokenTable
from onehall.contracts import typed
from services.cases.catalogue.data_import.columns import IGNORE, ColumnMapping, known_words, label_of
from services.cases.catalogue.data_import.report import Heading, Line, Report
from services.cases.catalogue.data_import.text_cleanup import UNWRITABLE, is_none, plain_text

Content = bytes | list[table_reader.Table]
"""A file, or the sheets of a workbook that a sandbox has read."""

MAX_ROWS: Final = 100_000
NAMES: Final = ("variant", "name", "main_item")
CORE: Final = ("item_code", "name", "department", "region", "kind")
_CODES: Final = ("item_code", "variant_code", "region", "row_guid", "task_guid", "condition_guid", "material_guid")
_HEADER_ROWS: Final = 20
"""The number of rows in which the header is searched. A title, a date and remarks may stand above it."""
_WITH_REMARK: Final = re.compile(r"(.+?)[(\[【/](?:单位)?(.+?)[)\]】]?")
_SUBHEADING: Final = re.compile("[(（]?[一二三四五六七八九十]+[、)）]")
_APPLICATION: Final = re.compile("[补新申换代开停续]办$")
_DITTO: Final = re.compile(r"\s*[(（]?(?:同\s*[上前]|〃)[)）。]?\s*")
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

    def choose_columns(self, found: list[tuple[int, str, int]]) -> None:
        """Take the best heading of each column. `found` has the rank, column and index of all known headings."""
        ranks: dict[str, int] = {}
        for rank, column, index in sorted(found):
            if (
                ranks.get(column) == rank
                and column == "material"
                and self.headings.index(self.headings[index]) == index
            ):
                self.more_materials.append(index)
            elif ranks.get(column) == rank:
                self.twice.add(column)
            ranks.setdefault(column, rank)
            self.columns.setdefault(column, index)

    def missing(self, mapping: ColumnMapping) -> list[str]:
        """Return the columns without which this is no list of services."""
        present = {*self.columns, *mapping.always, *(["name"] if self.columns.keys() & NAMES else [])}
        needed = {"name", "department", "region"} - present
        return [column for column in CORE if column in needed or column in self.twice]


class TableReader:
    def __init__(self, mapping: ColumnMapping, report: Report) -> None:
        self._mapping, self._report = mapping, report

    def read(self, file: str, content: Content) -> list[Table]:
        """Return the table of a text file, or those of a workbook's visible sheets."""
        try:
            tables = table_reader.tables(content) if isinstance(content, bytes) else content
            readings = [each for each in tables if not each.is_hidden]
            is_text = any(each.is_text for each in readings)
            found = [
                self._find_header(f"{file}[{each.name}]" if len(readings) > 1 and not is_text else file, each)
                for each in readings
            ]
            if is_text:
                found = [max(found, key=lambda each: (len(each[0].columns), len(each[0].headings)))]
            for table, rows in found:
                self._read_rows(table, rows, is_text=is_text)
        except BrokenTable as broken:
            self._report.errors.append((Line(file, broken.args[0]), broken.args[1]))
            return []
        return [table for table, _ in found if table.headings] or [Table(Line(file, 1), [])]

    def _find_header(self, name: str, reading: table_reader.Table) -> tuple[Table, Iterator[table_reader.Row]]:
        """Return the row with most known headings, and the rows below it."""
        # spreadsheet programs save empty rows below a list as lines of commas
        rows: Iterator[table_reader.Row] = (row for row in reading.rows if any(map(str.strip, row[1])))
        first, rows = table_reader.read_ahead(rows, _HEADER_ROWS)
        best = Table(Line(name, 1), [])
        for number, cells in first:
            candidates = [best, self._header(Line(name, number), cells)]
            if number == best.line.number + 1 and (joined := self._join_header_rows(best, cells)):
                candidates.insert(0, self._header(Line(name, number), joined))
            best = max(candidates, key=lambda each: (len(each.columns), 0 if each.columns else len(each.headings)))
        return best, chain((row for row in first if row[0] > best.line.number), rows)

    def _join_header_rows(self, upper: Table, cells: list[str]) -> list[str]:
        """Return the headings of a header of two rows, such as 申请材料 over 名称, if `cells` are the second."""
        pairs = list(zip_longest(upper.headings, cells, fillvalue=""))
        if not any(pairs[at][1] in ("", pairs[at][0]) for at in upper.columns.values()):
            return []
        headings, group, is_header = [], "", False
        for above, cell in pairs:
            group = above or group
            known = next(filter(self._mapping.find_column, (group + cell, cell + group, cell)), "") if cell else ""
            is_header |= bool(known)
            headings.append(known or cell or above)
        return headings if is_header else []

    def _header(self, line: Line, cells: list[str]) -> Table:
        table, found, limit = Table(line, cells), [], ""
        for index, cell in enumerate(cells):
            if not cell.strip():
                continue
            # 单位 and 说明 belong to the time limit before them
            known = self._mapping.find_column(cell) or self._mapping.find_column(limit + cell)
            remark = _WITH_REMARK.fullmatch(word(cell[:60]))
            if (
                remark
                and not known
                and (bare := self._mapping.find_column(remark[2]) or self._mapping.find_column(remark[1]))
            ):
                known = (bare[0] + 100, bare[1])
            if known and known[1] != IGNORE:
                found.append((*known, index))
                if known[1].endswith("_days") and remark and remark[2] in known_words("day_unit"):
                    table.units[known[1].replace("_days", "_unit")] = remark[2]
            limit = (
                {"promised": "承诺时限", "statutory": "法定时限"}.get(known[1].partition("_")[0], "") if known else ""
            )
        table.choose_columns(found)
        return table

    def _read_rows(self, table: Table, rows: Iterator[table_reader.Row], *, is_text: bool) -> None:
        filled: Counter[int] = Counter()
        width, skipped = len(table.headings), len(self._report.skipped)
        # Excel leaves out empty cells at the end of a line, and other programs add some
        min_cells = max(table.columns.get(column, 0) for column in CORE) + 1
        above: dict[int, str] = {}
        # printed lists have a header on each page
        first, rest = table_reader.read_ahead((row for row in rows if row[1] != table.headings), MAX_ROWS + 1)
        # counting rows is much quicker than cleaning their cells
        if table.columns and len(first) > MAX_ROWS and not is_footer(first[-1][1]):
            raise self._too_many_rows(first[-1][0])
        for number, written in chain(first, rest):
            line = Line(table.line.table, number)
            cells = [above.get(at, "") if _DITTO.fullmatch(cell) else cell for at, cell in enumerate(written)]
            filled.update(index for index, cell in enumerate(cells[:width]) if cell.strip())
            picked = {
                column: cells[at] for column, at in table.columns.items() if at < len(cells) and cells[at].strip()
            }
            if not table.columns or self._skips(line, picked, cells):
                pass
            elif is_text and (len(cells) < min_cells or any(map(str.strip, cells[width:]))):
                self._report.error(
                    line, "this line has {count} cells, but the header has {width}", count=len(cells), width=width
                )
            else:
                cleaned = {column: text for column, cell in picked.items() if (text := self._clean(line, column, cell))}
                table.rows += self._rows_of(table, Row(line, table.units | cleaned), cells)
                # a row with only a further material does not hide the cells of its service
                is_service = not picked.keys().isdisjoint(NAMES)
                above |= {at: cell for at, cell in enumerate(cells) if is_service or cell.strip()}
            if max(len(table.rows), len(self._report.skipped) - skipped) > MAX_ROWS:
                raise self._too_many_rows(number)
        columns = {index: column for column, index in table.columns.items()}
        columns |= dict.fromkeys(table.more_materials, "material")
        self._report.headings[table.line.table] = [
            Heading(folded(plain_text(text))[:60] or f"#{index + 1}", columns.get(index), filled[index])
            for index, text in enumerate(table.headings)
            if text.strip() or filled[index]
        ]
        for column in sorted(table.twice.difference(CORE)):
            self._report.warn(table.line, "{column} is there twice; the first one is read", column=label_of(column))

    def _too_many_rows(self, line: int) -> BrokenTable:
        return BrokenTable(line, self._report.text("more than {count:,} rows; split the list", count=MAX_ROWS))

    def _rows_of(self, table: Table, row: Row, cells: list[str]) -> Iterator[Row]:
        """Yield a row once for each column with a material, such as 材料1 and 材料2."""
        yield row
        for index in table.more_materials:
            if cell := "".join(cells[index : index + 1]).strip():
                yield Row(row.line, row.cells | {"material": self._clean(row.line, "material", cell)})

    def _skips(self, line: Line, picked: dict[str, str], cells: list[str]) -> bool:
        """Return whether this line is no row of the list, and report why."""
        if not picked:
            self._report.skip(line, "it has no text in a column of the list")
        elif any(_ERROR_PAGE.match(picked.get(column, "").strip()) for column in CORE):
            self._report.skip(line, "it is an error page, not a service")
        elif picked.keys() >= set(CORE) and (self._are_none(picked, *NAMES) or self._are_none(picked, "department")):
            self._report.skip(line, "its name or its department is only a placeholder")
        elif _is_footer(picked, cells):
            self._report.skip(line, "a total, a signature or a remark")
        else:
            return False
        return True

    def _are_none(self, picked: dict[str, str], *columns: str) -> bool:
        texts = [
            self._mapping.always.get(each) or self._mapping.explain(each, picked.get(each, "")) for each in columns
        ]
        return any(map(folded, texts)) and all(map(is_none, texts))

    def _clean(self, line: Line, column: str, cell: str) -> str:
        text = typed.characters(cell)
        if column in ("name", "main_item", "department") and UNWRITABLE.search(folded(text)):
            self._report.error(line, "{column} contains a control character", column=column)
        text = plain_code(text) or text if column in _CODES else plain_text(text)
        if column in CORE or column in NAMES:
            text = folded(text)
        if (explained := self._mapping.explain(column, text)) != text:
            self._report.note_reading(line, column, text, f"{explained} (--columns)")
        if is_none(explained):
            self._report.note_reading(line, column, explained, self._report.text("none"))
            return ""
        return explained


def _is_footer(picked: dict[str, str], cells: list[str]) -> bool:
    kind, has_name = word(picked.get("kind", "")), not picked.keys().isdisjoint(NAMES)
    has_region = re.fullmatch("[0-9]{6,12}", picked.get("region", "").strip())
    texts = {cell.strip() for cell in cells} - {""}
    if len(texts) == 1 and has_name and ("department" in picked or any(map(_SUBHEADING.match, texts))):
        return True
    if has_name and (has_region or (kind in known_words("kind") and not kind.isdigit())):
        return False
    # a material or an answer may end like a remark, and a department or 居住证补办 reads like a signature
    is_detail = not picked.keys().isdisjoint(("material", "answer", "fee", "situation"))
    is_service = has_name and ("department" in picked or any(map(_APPLICATION.search, texts)))
    if is_service or (is_detail and (len(texts) > 1 or len(picked) == 1)):
        return is_labelled(cells)
    return is_footer(cells)
