"""The one reader of tables. An importer declares its columns, and gets the rows as their owner sees them, and a review.

    layout = Layout([
        Column("name", "姓名", ["姓名"], usual=".*姓名", is_required=True),
        Column("amount", "金额", ["补贴金额"], similar=".*金额", is_required=True, kind="amount", unit="元"),
    ])
    sheet = open_sheet(table_reader.tables(content), layout, choices)
    rows = [(row.line, row["name"], row["amount"]) for row in sheet.rows()]
    if not is_settled(sheet.review):
        ...  # show the review, and read the same file again with the person's choices

A page passes the person's `choices`, which are `{}` at first, and takes nothing until the review is settled. A choice
may raise further doubts. A command passes None, because it cannot ask: it reads hidden and struck rows, and the first
of two equal columns, and prints `review_text.describe_review`.

Rows are streamed, so the review is complete only after the last one. The gateway gets its tables from the sandbox
(`chassis.formats.sandboxed_tables.read_tables`).
"""

from __future__ import annotations

import re
from collections.abc import Container, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from itertools import chain
from typing import Final, Literal

from chassis.formats.spreadsheets import amounts
from chassis.formats.spreadsheets.cell_readers import AmountReader, make_cell_reader
from chassis.formats.spreadsheets.cells import is_error, may_have_error
from chassis.formats.spreadsheets.column_choice import ColumnChoice, has_mark, name_column
from chassis.formats.spreadsheets.ditto import Ditto
from chassis.formats.spreadsheets.doubts import Doubts, offer
from chassis.formats.spreadsheets.footers import drop_details, find_summary, is_labelled, is_subtotal, is_total
from chassis.formats.spreadsheets.headings import HEADING_ROWS, find_headings
from chassis.formats.spreadsheets.layouts import MAX_HEADING, Layout
from chassis.formats.spreadsheets.marks import Cell, Mark, get_marks, get_merged_from, get_shown, mark
from chassis.formats.spreadsheets.review import Choices, Doubt, Lines, Option, ReadColumn, Reason, Review
from chassis.formats.spreadsheets.table_reader import Table, read_ahead
from chassis.formats.spreadsheets.totals import ColumnSum

_LABELLED_SUM: Final = re.compile("[^0-9人户戶]{1,20}[:：]([0-9,. ]{1,30})")
_HEAD_COUNT: Final = re.compile(r"(?<![0-9.])([0-9]{1,6}) ?(?:人(?![民均])|家(?!庭))|人[数數][:：]? ?([0-9]{1,6})")
_HOUSEHOLDS: Final = re.compile("(?<![0-9.])([0-9]{1,6}) ?[户戶]")


class TooManyRows(ValueError):
    """The argument is the line at which reading has stopped."""


@dataclass(frozen=True, slots=True)
class SheetRow:
    """`values` are the filled cells by the keys of their columns. `cells` are all of the line, as the file has them.

    `unreadable` has the cells without a value, such as `C7`, with their keys. They are a fault of the review, which
    stops a page. A command must take nothing from such a row.
    """

    line: int
    values: dict[str, str]
    cells: list[str]
    unreadable: dict[str, str] = field(default_factory=dict)

    def __getitem__(self, key: str) -> str:
        return self.values.get(key, "")


class SheetReader:
    """One sheet whose headings are found. `indexes` has the sheet's columns for each key, of which the first is read.

    `number` is its position among the tables of its file.
    `first` are its first rows with a text. If it has none, or no known heading, `headings.rows` is empty.
    `marked_rows` are those that were left out because they are hidden or struck through.
    """

    def __init__(self, table: Table, layouts: Sequence[Layout], choices: Choices | None, number: int = 0) -> None:
        self.table = table
        self.number = number
        # spreadsheet programs save empty rows below a list as lines of commas
        self.first, self._rest = read_ahead((row for row in table.rows if any(map(str.strip, row[1]))), HEADING_ROWS)
        if not table.is_text and len(self.first) < HEADING_ROWS:
            # a damaged sheet must not pass for an empty one
            next(self._rest, None)
        self.headings = find_headings(self.first, [layout for layout in layouts if layout.fits(table.name)] or layouts)
        self.layout = self.headings.layout
        self.review = _begin_review(table)
        self._doubts = Doubts(self.review, choices, str(number))
        self.indexes = ColumnChoice(self.headings, self._doubts).choose()
        self._readers = {
            key: make_cell_reader(self.layout.columns[key], self._doubts, "".join(self.headings.texts[at[0] :][:1]))
            for key, at in self.indexes.items()
        }
        self._amounts = {key: reader for key, reader in self._readers.items() if isinstance(reader, AmountReader)}
        self._sums = {
            key: ColumnSum(reader.column) for key, reader in self._amounts.items() if not reader.column.is_price
        }
        counted = self.layout.columns.get(self.layout.counted)
        self._count = ColumnSum(replace(counted, unit="行")) if counted else None
        self._ditto = Ditto()
        self._skips_marked = False
        self._excluded: Container[int] = ()
        self.marked_rows: list[SheetRow] = []
        self._repeated = [at for key, indexes in self.indexes.items() for at in indexes[1 : self._count_read(key)]]
        self._last_merged: dict[str, int] = {}
        self._remarks: list[int] = []
        self._read_at = {at for indexes in self.indexes.values() for at in indexes}
        self._read_columns = sorted(
            {(at, key) for key, indexes in self.indexes.items() for at in indexes[: self._count_read(key)]}
        )
        self._named_at = self._read_at | {at for at, text in enumerate(self.headings.texts) if text.strip()}
        self._describe_columns()

    @property
    def has_rows(self) -> bool:
        """Whether a line follows the headings."""
        return bool(self.first) and (self.first[-1][0] > self.headings.line or len(self.first) == HEADING_ROWS)

    def rows(
        self, *, skips_marked: bool = False, max_rows: int | None = None, excluded: Container[int] = ()
    ) -> Iterator[SheetRow]:
        """Yield the rows that are read, once. With `skips_marked`, a command leaves out hidden and struck rows.
        `excluded` are the lines that a person has left out.

        Raise `BrokenTable`, and `TooManyRows` if more than `max_rows` are read, or more are left out.
        """
        self._skips_marked = skips_marked
        self._excluded = excluded
        headings = [cells for _, cells in self.headings.rows]
        width = len(self.headings.texts) or len(self.indexes)
        titles = []
        self._note_units([self.table.name])
        self._note_units_beside(self.headings.texts)
        for count, (line, cells) in enumerate(chain(self.first, self._rest), 1):
            if max_rows is not None and count - self.review["rows"] > max_rows + HEADING_ROWS:
                raise TooManyRows(line)
            if line <= self.headings.line:
                if cells not in headings:
                    titles.append(cells)
                    self._skip(line, "title", cells)
            elif cells in headings or cells in titles:
                # printed lists repeat them on each page
                self.leave_out(line, "headings")
            elif row := self._read_row(line, cells):
                if self.table.is_text and self.layout.is_shifted(cells, width):
                    self._doubts.note_fault("shifted", "", line)
                while self._remarks:
                    self._doubts.ask("remark", offer("all"), line=self._remarks.pop(0))
                if self._amounts:
                    self._note_units_beside([cell if amounts.is_only_unit(cell) else "" for cell in cells])
                self._note_unheaded(cells)
                self.review["rows"] += 1
                if self._count:
                    self._count.add(Decimal(1))
                if max_rows is not None and self.review["rows"] > max_rows:
                    raise TooManyRows(line)
                yield row
        self._finish()

    def list_lines(self) -> Iterator[tuple[int, list[str]]]:
        """Yield all lines with a text, instead of `rows`. Raise `BrokenTable`."""
        return chain(self.first, self._rest)

    def is_misaligned(self, row: SheetRow, needed: Iterable[str]) -> bool:
        """Return whether a line of a text file has too many cells, or ends before one of the needed columns."""
        if not self.table.is_text:
            return False
        is_short = any(self.indexes[key][0] >= len(row.cells) for key in needed if key in self.indexes)
        return is_short or self.layout.is_shifted(row.cells, len(self.headings.texts))

    def leave_out(self, line: int, reason: Reason) -> None:
        _add_line(self.review["left_out"], reason, line)

    def _describe_columns(self) -> None:
        asked = {doubt["title"] for doubt in self.review["doubts"] if self._doubts.can_ask}
        for key, column in self.layout.columns.items():
            owner = self.layout.columns.get(column.belongs_to)
            if owner and owner.key not in self.indexes and owner.title in asked:
                continue
            if key not in self.indexes and column.is_required and column.title not in asked:
                self.review["missing"].append(column.title)
        for at, key in self._read_columns:
            described = ReadColumn(
                **name_column(self.headings, at),
                key=key,
                title=self.layout.columns[key].title,
                unit=self._amounts[key].unit if key in self._amounts else "",
                is_hidden=any(Mark.HIDDEN_COLUMN in get_marks(cells[at]) for _, cells in self.first if at < len(cells)),
            )
            self.review["columns"].append(described)
        used = {at for at, _ in self._read_columns}
        for at, text in enumerate(self.headings.texts):
            if text.strip() and at not in used and not has_mark(self.headings, at, Mark.FROM_LEFT):
                self.review["ignored"].append(name_column(self.headings, at))

    def _note_unheaded(self, cells: list[str]) -> None:
        """People write beside the last column, or in one without a heading. The review names these columns, too."""
        for at, cell in enumerate(cells):
            if at not in self._named_at and cell.strip() and Mark.FROM_LEFT not in get_marks(cell):
                self._named_at.add(at)
                self.review["ignored"].append(name_column(self.headings, at))

    def _count_read(self, key: str) -> int:
        return len(self.indexes[key]) if self.layout.columns[key].repeats else 1

    def _read_row(self, line: int, cells: list[str]) -> SheetRow | None:
        cells = self._ditto.resolve(cells) if self.layout.reads_ditto else cells
        values = {key: cells[at[0]] for key, at in self.indexes.items() if at[0] < len(cells) and cells[at[0]].strip()}
        if self._continues_headings(values):
            self._skip(line, "headings", cells)
            return None
        errors = self._find_errors(cells)
        reason = self.layout.reason_to_skip(values, cells)
        # a row whose formulas have all failed would pass for a subheading
        if reason and (not errors or reason == "total" or is_labelled(cells)):
            if reason != "total" and self.layout.may_end_table(cells):
                self._remarks.append(line)
            self._skip(line, reason, cells)
            return None
        self._ditto.remember(cells, is_continuation=self.layout.is_continuation(values))
        if Cell in map(type, cells) and (reason := self._apply_marks(line, values, cells)):
            self.leave_out(line, reason)
            if reason in ("hidden", "struck"):
                self.marked_rows.append(SheetRow(line, values, cells))
            return None
        if self._has_only_zeros(values):
            self.leave_out(line, "zero")
            return None
        if line in self._excluded:
            self.leave_out(line, "excluded")
            return None
        values = {key: self._readers[key].read(cell, line) for key, cell in values.items()}
        for key, column_sum in self._sums.items():
            amount = amounts.parse_amount(values.get(key, ""))
            if amount and not amount.unit:
                column_sum.add(amount.number)
        row = SheetRow(line, values, cells)
        for at, key in errors:
            letter = name_column(self.headings, at)["letter"]
            self._doubts.note_fault("no-value", letter, line)
            row.unreadable[f"{letter}{line}"] = key
        return row

    def _find_errors(self, cells: list[str]) -> list[tuple[int, str]]:
        if not may_have_error("".join(cells)):
            return []
        return [(at, key) for at, key in self._read_columns if at < len(cells) and is_error(cells[at])]

    def _continues_headings(self, values: dict[str, str]) -> bool:
        """Headings are merged into the next row if only a column that we do not read has two."""
        return bool(values) and all(0 < get_merged_from(cell) <= self.headings.line for cell in values.values())

    def _has_only_zeros(self, values: dict[str, str]) -> bool:
        payable = [reader for reader in self._amounts.values() if reader.column.skips_zero]
        return bool(payable) and all(reader.parse(values.get(reader.column.key, "")) == 0 for reader in payable)

    def _apply_marks(self, line: int, values: dict[str, str], cells: list[str]) -> Reason | None:
        """Return why the row is left out, or change its values as the person has chosen."""
        if any(Mark.HIDDEN_ROW in get_marks(cell) for cell in cells) and not self._keeps(line, "hidden"):
            return "hidden"
        repeated = (cell for at in self._repeated for cell in cells[at : at + 1])
        is_struck = any(Mark.STRUCK in get_marks(cell) for cell in chain(values.values(), repeated))
        if is_struck and not self._keeps(line, "struck"):
            return "struck"
        for key, cell in values.items():
            if Mark.PARTLY_STRUCK in get_marks(cell):
                chosen = self._doubts.ask("corrected", offer("without-struck", "with-struck"), line=line)
                values[key] = get_shown(cell) if chosen == "without-struck" else mark(cell, shown=str(cell))
        is_paid_above = False
        for key, reader in self._amounts.items():
            merged_from = get_merged_from(values.get(key, ""))
            is_repeated = merged_from and key in self._sums and self._last_merged.get(key) == merged_from
            self._last_merged[key] = merged_from
            if is_repeated and self._doubts.ask("merged", offer("once", "each"), reader.column, line) != "each":
                del values[key]
                if reader.column.skips_zero:
                    # the row may have another amount of its own
                    values[key] = "0"
                    is_paid_above = True
        return "merged" if is_paid_above and self._has_only_zeros(values) else None

    def _keeps(self, line: int, reason: Literal["hidden", "struck"]) -> bool:
        if self._skips_marked:
            return False
        is_kept = not self._doubts.can_ask or self._doubts.ask(reason, offer("leave-out", "read"), line=line) == "read"
        if is_kept:
            _add_line(self.review["marked"], reason, line)
        return is_kept

    def _skip(self, line: int, reason: Reason, cells: list[str]) -> None:
        """Leave out a line that is no row. It may state a total or a unit."""
        has_sums = bool(self._sums or self._count)
        if has_sums and (reason == "total" or is_total(cells)):
            is_compared = self._note_totals(line, cells, is_partial=is_subtotal(cells))
            reason = "unchecked-total" if reason == "total" and not is_compared else reason
            # the unit of a stated sum is only its own
            self._note_units([cell for cell in cells if not amounts.find_amounts(cell)])
        else:
            if has_sums and (summaries := [text for text in map(find_summary, cells) if text]):
                self._note_totals(line, summaries, is_partial=reason != "title")
            self._note_units(cells)
        self.leave_out(line, reason)

    def _note_units(self, texts: list[str]) -> None:
        for reader in self._amounts.values():
            reader.note_units(texts)

    def _note_units_beside(self, cells: list[str]) -> None:
        """A unit in a column that is not read may also be that of an amount whose heading has none."""
        texts = [cell for at, cell in enumerate(cells) if cell and at not in self._read_at]
        for reader in self._amounts.values():
            reader.note_units_beside(texts)

    def _note_totals(self, line: int, cells: list[str], *, is_partial: bool) -> bool:
        """Return whether the line has a total that is compared. Where there are amounts, a head count is not enough."""
        cells = [drop_details(cell) for cell in cells]
        money = [key for key in self._sums if self.layout.columns[key].kind == "amount"]
        stated = {key: self._find_totals(key, cells, is_only=money == [key]) for key in self._sums}
        for key, numbers in stated.items():
            for number in numbers:
                self._sums[key].state(line, number, is_partial=is_partial)
        count = self._find_head_count(cells)
        if self._count and count is not None:
            households = _HOUSEHOLDS.search(" ".join(cell[:MAX_HEADING] for cell in cells))
            alternative = Decimal(households[1]) if households else None
            self._count.state(line, count, is_partial=is_partial, alternative=alternative)
        return any(stated.values()) if stated else count is not None

    def _find_totals(self, key: str, cells: list[str], *, is_only: bool) -> set[Decimal]:
        """The total of the only amount may stand in any cell, and in capital numerals beside the figure."""
        reader = self._amounts[key]
        at = self.indexes[key][0]
        number = reader.parse(cells[at]) if at < len(cells) else None
        if not is_only:
            return set() if number is None else {number}
        if number is None:
            written = [amount for cell in dict.fromkeys(cells) for amount in amounts.find_amounts(cell)]
            number = amounts.convert(*written[-1], reader.column.unit) if written else _parse_label(reader, cells)
        capitals = filter(None, map(amounts.find_capitals, cells))
        numbers = [number, *(amounts.convert(*amount, reader.column.unit) for amount in capitals)]
        if numbers == [None]:
            # the first cell is the label, or a serial number before it
            taken = {
                0,
                *(self.indexes[other][0] for other in (*self._amounts, self.layout.counted) if other in self.indexes),
            }
            bare = (reader.parse(cell) for index, cell in enumerate(cells) if index not in taken)
            numbers = [max(filter(None, bare), default=None)]
        return {number for number in numbers if number is not None}

    def _find_head_count(self, cells: list[str]) -> Decimal | None:
        """It is written as 3人, or bare below the names."""
        if found := _HEAD_COUNT.search(" ".join(cell[:MAX_HEADING] for cell in cells)):
            return Decimal(found[1] or found[2])
        below = "".join(cell for at in self.indexes.get(self.layout.counted, [])[:1] for cell in cells[at : at + 1])
        return Decimal(below) if re.fullmatch("[0-9]{1,9}", below) else None

    def _finish(self) -> None:
        if self.layout.asks_about_unknown_marks and not self.table.knows_marks:
            self._doubts.ask("unknown-marks", offer("unmarked"))
        for reader in self._readers.values():
            reader.finish()
        sums = self._sums | {self.layout.counted: self._count} if self._count else self._sums
        for key, column_sum in sums.items():
            for total in column_sum.compare():
                self.review["totals"].append(total)
                if not total["agrees"]:
                    # the answer names the sum, so that it lapses if another answer changes the sum
                    options = offer(f"rows:{column_sum.spell()}")
                    self._doubts.ask("total", options, self.layout.columns[key], total["line"])


def _parse_label(reader: AmountReader, cells: list[str]) -> Decimal | None:
    """Return the bare number that follows the label of a total in its cell, as in 合计：1800."""
    found = next(filter(None, map(_LABELLED_SUM.fullmatch, cells)), None)
    return reader.parse(found[1]) if found else None


def open_sheets(tables: Iterable[Table], layouts: Sequence[Layout], choices: Choices | None) -> list[SheetReader]:
    """Return each sheet of a workbook, also the hidden ones, or a text file with the separator that suits it best.

    Each has the layout whose headings it has. Raise `BrokenTable`.
    """
    sheets = [SheetReader(table, layouts, choices, number) for number, table in enumerate(tables)]
    if sheets and sheets[0].table.is_text:
        return [max(sheets, key=lambda sheet: (sheet.headings.rank, sum(len(cells) for _, cells in sheet.first)))]
    return sheets


def open_sheet(tables: Iterable[Table], layout: Layout, choices: Choices | None, *alternatives: Layout) -> SheetReader:
    """Return the sheet that has the table. If several have it, the review asks which one is meant.

    If none has, the review of the most likely one says which columns are missing. Raise `BrokenTable`.
    """
    sheets = open_sheets(tables, [layout, *alternatives], choices)
    sheets = sheets or [SheetReader(Table(iter(()), is_text=False), [layout], choices)]
    filled = [sheet for sheet in sheets if sheet.has_rows]
    best = max(filled or sheets, key=lambda sheet: sheet.headings.rank)
    rivals = {
        str(number): sheet
        for number, sheet in enumerate(sheets)
        if sheet.has_rows and (sheet.headings.rank[1] or sheet.headings.rank == best.headings.rank)
    }
    if len(rivals) > 1:
        chosen = (choices or {}).get("sheet", "")
        best = rivals.get(chosen, best)
        options = [Option(value=number, text=sheet.table.name) for number, sheet in rivals.items()]
        doubt = Doubt(id="sheet", kind="sheet", title="", lines=[], options=options, chosen=None)
        doubt["chosen"] = chosen if chosen in rivals else None
        best.review["doubts"].insert(0, doubt)
    others = (sheet for sheet in sheets if sheet is not best and (sheet.first or sheet.table.is_hidden))
    best.review["other_sheets"] = [sheet.table.name for sheet in others]
    return best


def _begin_review(table: Table) -> Review:
    return Review(
        sheet=table.name,
        other_sheets=[],
        columns=[],
        ignored=[],
        missing=[],
        rows=0,
        left_out=[],
        marked=[],
        totals=[],
        faults=[],
        doubts=[],
        knows_marks=table.knows_marks,
    )


def _add_line(groups: list[Lines], reason: Reason, line: int) -> None:
    for group in groups:
        if group["reason"] == reason:
            group["lines"].append(line)
            return
    groups.append(Lines(reason=reason, lines=[line]))
