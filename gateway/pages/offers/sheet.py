"""Turns the rows of a department's sheet into those of a list, and checks their numbers."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass, field, replace
from typing import Final

from chassis.domain.responses.offers import MAX_ROWS, MAX_UNREAD_SECTIONS, ListedItem, SheetRow
from chassis.formats.spreadsheets import sheet_reader
from chassis.formats.spreadsheets.cells import folded
from chassis.formats.spreadsheets.review import Choices, Review, list_open_doubts
from chassis.formats.spreadsheets.table_reader import Table
from gateway.i18n import Catalogue
from gateway.pages.forms.sheet_rows import read_cell
from gateway.pages.offers.highlights import list_highlights
from gateway.pages.offers.layout import ListLayout, name_granted, read_number
from gateway.pages.offers.payee_columns import COMPANY, PERSON, Payee
from gateway.pages.offers.unread_cells import UnreadColumn, list_skipped_lines, list_unread_columns
from gateway.pages.offers.unread_review import UnreadReview
from onehall.contracts.listed_numbers import normalize_listed
from onehall.contracts.questions.question import questions_of

MAX_LINES: Final = MAX_ROWS + 3_000
"""A printed list repeats its headings and totals on every page."""

_PAYEES: Final = {"individual": [[PERSON]], "organisation": [[COMPANY]]}
_ANY_PAYEES: Final = [[PERSON], [COMPANY], [COMPANY, PERSON]]


class ListRefused(Exception):
    """The file as a whole is of no use. The argument says what to do."""


@dataclass(frozen=True, slots=True)
class ReadList:
    """`errors` are pairs of a line and what is wrong with its number. `cases` checks names and amounts."""

    review: Review
    unread: UnreadReview
    rows: list[SheetRow] = field(default_factory=list)
    errors: list[tuple[int, str]] = field(default_factory=list)


class ListReader:
    def __init__(self, item: ListedItem, translate: Catalogue) -> None:
        self._translate = translate
        self._payees = _PAYEES.get(item["audience"], _ANY_PAYEES)
        self._granted = list(questions_of(item["granted"]).values())
        self._typed = [question for question in self._granted if not question.computed]

    @property
    def headings(self) -> dict[str, str]:
        """The headings of the blank sheet, by the keys of their columns."""
        keys = [key for payee in self._payees[-1] for key in (payee.name, payee.number)]
        headings = {key: self._translate.word("offer-column", key) for key in keys}
        return headings | {question.name: name_granted(question, self._translate) for question in self._typed}

    def read(self, tables: list[Table], choices: Choices) -> ReadList:
        """`tables` are cut off after `MAX_LINES`. Raise `ListRefused`."""
        layout, *alternatives = (
            ListLayout(payees, self._granted, self._translate, is_alternative=index > 0)
            for index, payees in enumerate(self._payees)
        )
        lines = [list(table.rows) for table in tables]

        def open_sheet() -> sheet_reader.SheetReader:
            copies = [replace(table, rows=iter(rows)) for table, rows in zip(tables, lines, strict=True)]
            return sheet_reader.open_sheet(copies, layout, choices, *alternatives)

        sheet = open_sheet()
        rows = list(sheet.rows())
        skipped = len(sheet.headings.rows) + sum(len(group["lines"]) for group in sheet.review["left_out"])
        if len(rows) > MAX_ROWS or len(rows) + skipped >= MAX_LINES:
            raise ListRefused(self._translate("list-offer.too-many", number=MAX_ROWS))
        if not sheet.headings.rows:
            raise ListRefused(self._translate("list-offer.no-rows"))
        unread = UnreadReview(self._list_unread(sheet, rows, dict(lines[sheet.number])), choices)
        if len(unread.sections) > MAX_UNREAD_SECTIONS:
            raise ListRefused(self._translate("list-unread.too-many"))
        if not unread.open_page and (excluded := unread.list_excluded_lines()):
            # totals and faults must be those of the rows that are paid
            sheet = open_sheet()
            rows = list(sheet.rows(excluded=excluded))
        found = ReadList(sheet.review, unread, [self._read_row(row, sheet.layout.columns.keys()) for row in rows])
        self._check_numbers(found)
        self._check_titles(sheet, found)
        return found

    def _list_unread(
        self, sheet: sheet_reader.SheetReader, rows: list[sheet_reader.SheetRow], lines: dict[int, list[str]]
    ) -> list[UnreadColumn]:
        """What is not read is known only after the other doubts. A total depends on it, so that is asked last."""
        if sheet.review["missing"] or any(doubt["kind"] != "total" for doubt in list_open_doubts(sheet.review)):
            return []
        read = {}
        for payee in (PERSON, COMPANY):
            keys = [payee.name, payee.number, *(question.name for question in self._typed)]
            read[payee] = {sheet.indexes[key][0] for key in keys if key in sheet.indexes}
        with_read = [(row, read[_find_payee(row, sheet.layout.columns)]) for row in rows]
        return [*list_highlights(sheet, rows), *list_unread_columns(sheet, with_read), list_skipped_lines(sheet, lines)]

    def _check_titles(self, sheet: sheet_reader.SheetReader, found: ReadList) -> None:
        """If a sheet has two tables and the lower has the clearer headings, the upper must not pass for a title."""
        for line, cells in sheet.first:
            if line >= sheet.headings.line:
                return
            for payee in (PERSON, COMPANY):
                numbers = ("".join(cells[at : at + 1]) for at in sheet.indexes.get(payee.number, ()))
                if any(normalize_listed(read_number(number), is_company=payee is COMPANY) for number in numbers):
                    found.errors.append((line, self._translate("list-offer.above-headings")))

    def _read_row(self, row: sheet_reader.SheetRow, keys: Collection[str]) -> SheetRow:
        payee = _find_payee(row, keys)
        return {
            "line": row.line,
            "name": folded(row[payee.name]),
            "number": read_number(row[payee.number]),
            "is_company": payee is COMPANY,
            "granted": {question.name: read_cell(question, folded(row[question.name])) for question in self._typed},
        }

    def _check_numbers(self, found: ReadList) -> None:
        """Give each number its stored spelling. The review has said more exactly what is wrong with its faults."""
        faulty = {line for fault in found.review["faults"] for line in fault["lines"]}
        first_lines: dict[tuple[bool, str], int] = {}
        for row in found.rows:
            line = row["line"]
            number = normalize_listed(row["number"], is_company=row["is_company"])
            if number is not None:
                row["number"] = number
                first = first_lines.setdefault((row["is_company"], number), line)
                if first != line:
                    found.errors.append((line, self._translate("list-offer.repeated", line=first)))
            elif line not in faulty:
                key = "list-offer.number-wrong" if row["number"] else "list-offer.number-missing"
                found.errors.append((line, self._translate(key)))


def _find_payee(row: sheet_reader.SheetRow, keys: Collection[str]) -> Payee:
    """A row that names a company is the company's, even if it also names its representative."""
    return COMPANY if PERSON.number not in keys or row[COMPANY.number] or row[COMPANY.name] else PERSON
