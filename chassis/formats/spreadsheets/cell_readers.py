"""Reads the cells of one column by its kind, and notes what a spreadsheet may have done to them."""

from __future__ import annotations

import re
from collections.abc import Sequence
from decimal import Decimal
from typing import Final

from chassis.formats.spreadsheets import amounts
from chassis.formats.spreadsheets.cells import ROUNDED, ends_in_zeros, plain_code
from chassis.formats.spreadsheets.doubts import Doubts, offer
from chassis.formats.spreadsheets.layouts import Column
from chassis.formats.spreadsheets.marks import get_shown
from chassis.formats.spreadsheets.review import Option
from onehall.contracts import typed

_JANUARY_OR_OCTOBER: Final = re.compile(r"[0-9]{4}\.1")
_LONG_NUMBER: Final = re.compile("[0-9]{16,}")
_WHOLE_CELL: Final = re.compile(r"[0-9.]+E\+?[0-9]+|[0-9]+", re.IGNORECASE)
_CARD_DIGITS: Final = 16


class CellReader:
    def __init__(self, column: Column, doubts: Doubts) -> None:
        self.column = column
        self._doubts = doubts

    def read(self, cell: str, line: int) -> str:
        return cell

    def finish(self) -> None:
        """Note the doubts that only the whole column shows."""


class MonthReader(CellReader):
    """A spreadsheet makes 2026.1 of 2026.10, so that number may be January or October."""

    def read(self, cell: str, line: int) -> str:
        text = typed.compact(cell)
        if day := typed.day(text):
            # a spreadsheet makes a date of 2026年3月
            return day[: len("2026-03")]
        if not _JANUARY_OR_OCTOBER.fullmatch(text):
            return cell
        chosen = self._doubts.ask("month", offer("january", "october"), self.column, line)
        return f"{text}0" if chosen == "october" else cell


class DigitsReader(CellReader):
    """A spreadsheet keeps 15 digits of a number. It shows the rest as an exponent, or as zeros."""

    def __init__(self, column: Column, doubts: Doubts) -> None:
        super().__init__(column, doubts)
        self._cards_with_zero: list[int] = []
        self._has_whole_number = False

    def read(self, cell: str, line: int) -> str:
        self._check_digits(plain_code(cell), line)
        return get_shown(cell) if self.column.kind == "text" and self._doubts.can_ask else cell

    def _check_digits(self, code: str, line: int) -> None:
        if not _WHOLE_CELL.fullmatch(code):
            return
        is_valid = self.column.is_valid
        if ROUNDED.search(code) or (ends_in_zeros(code) and is_valid and not is_valid(code)):
            self._doubts.note_fault("lost-digits", self.column.title, line)
        elif not ends_in_zeros(code):
            self._has_whole_number |= bool(_LONG_NUMBER.fullmatch(code))
        elif not is_valid and len(code) == _CARD_DIGITS:
            self._cards_with_zero.append(line)
        elif not is_valid:
            self._doubts.ask("zeros", offer("right"), self.column, line)

    def finish(self) -> None:
        # every tenth number of 16 digits ends in a zero, so that alone means nothing beside numbers that do not
        if not self._has_whole_number:
            for line in self._cards_with_zero:
                self._doubts.ask("zeros", offer("right"), self.column, line)


class AmountReader(CellReader):
    """Returns plain numbers in the column's unit. What is no such number stays, so that the importer refuses it.

    The unit of a cell or its format counts first, then that of the heading. A unit that stands elsewhere may be meant
    for another column, so the person is asked if it differs.
    """

    def __init__(self, column: Column, doubts: Doubts, heading: str) -> None:
        super().__init__(column, doubts)
        self._is_money = column.kind == "amount"
        in_heading = amounts.find_units(heading) if self._is_money else []
        self._is_stated = bool(in_heading)
        self._units = dict.fromkeys(in_heading or [column.unit])
        self._units_of_cells: dict[str, None] = {}
        self._has_bare_numbers = False
        # an English heading has its unit in words
        self._is_noted = bool(re.search(r"\(.*[a-z].*\)", heading))
        chosen = doubts.get_choice("unit", column) or ""
        self.unit = chosen if self._is_money and amounts.is_unit(f"({chosen})") else next(iter(self._units))

    def note_units(self, texts: Sequence[str]) -> None:
        """Take note of a title, a remark or the name of the sheet."""
        if self._is_money:
            noted = dict.fromkeys(unit for text in texts for unit in amounts.find_units(text))
            self._units |= noted
            self._is_noted |= bool(noted)

    def note_units_beside(self, texts: Sequence[str]) -> None:
        if self._is_money and not self._is_stated:
            self._units |= dict.fromkeys(unit for text in texts for unit in amounts.find_units(f"({text})"))

    def parse(self, cell: str) -> Decimal | None:
        amount = self._parse(cell)
        return amounts.convert(amount.number, amount.unit or self.unit, self.column.unit) if amount else None

    def _parse(self, cell: str) -> amounts.Amount | None:
        amount = amounts.parse_amount(cell)
        if amount is None or (amount.unit and not self._is_money):
            return None
        shown = amounts.parse_amount(get_shown(cell)) if get_shown(cell) != cell and self._is_money else None
        return amounts.Amount(amount.number, amount.unit or (shown.unit if shown else ""))

    def read(self, cell: str, line: int) -> str:
        amount = self._parse(cell)
        if amount is None:
            return cell
        if amount.unit:
            self._units_of_cells[amount.unit] = None
        else:
            self._has_bare_numbers = True
        number = amount.number
        shown = amounts.parse_amount(get_shown(cell)) if get_shown(cell) != cell else None
        if shown and shown.number != number:
            chosen = self._doubts.ask("rounded", offer("shown", "stored"), self.column, line)
            number = shown.number if chosen == "shown" else number
        unit = amount.unit or self.unit
        converted = amounts.convert(number, unit, self.column.unit)
        return amounts.spell(number) + unit if converted is None else amounts.spell(converted)

    def finish(self) -> None:
        units = self._units if self._is_stated else self._units | self._units_of_cells
        if self.column.skips_zero and not (self._is_stated or self._is_noted):
            # a list that names no unit may well count in yuan, although its service pays in 万元
            units[re.sub(f"^{amounts.MULTIPLE}", "", self.column.unit)] = None
        differ = any(amounts.convert(Decimal(1), unit, self.unit) != 1 for unit in units)
        if differ and self._has_bare_numbers:
            self._doubts.ask("unit", [Option(value=unit, text=unit) for unit in units], self.column)


def make_cell_reader(column: Column, doubts: Doubts, heading: str) -> CellReader:
    if column.kind in ("amount", "number"):
        return AmountReader(column, doubts, heading)
    if column.kind in ("text", "code"):
        return DigitsReader(column, doubts)
    return MonthReader(column, doubts) if column.kind == "month" else CellReader(column, doubts)
