"""A sheet of a workbook whose rows have answers, or the values that results state."""

from __future__ import annotations

from collections.abc import Sequence

from chassis.formats.xlsx import workbooks
from gateway.i18n import Catalogue
from gateway.questions.answer_text import answer_in_words, title_with_unit
from onehall.contracts.responses.offers import Field


class AnswerTable:
    """Collects rows. After the fixed `headings`, their columns may differ, because cases were filed under several
    versions of a form."""

    def __init__(self, headings: Sequence[str], translate: Catalogue) -> None:
        self._headings = headings
        self._translate = translate
        self._columns: dict[tuple[str, str], int] = {}
        self._rows: list[list[workbooks.Cell]] = []
        self._statements: list[str] = []

    def add(self, fixed: workbooks.Row, fields: Sequence[Field]) -> None:
        translate = self._translate
        values = {self._find_column(field): self._to_cell(field) for field in fields}
        self._rows.append([*fixed, *map(values.get, range(len(self._columns)))])
        stated = [translate.pick(field["title"]) for field in fields if field.get("is_statement")]
        self._statements.append(translate("list.comma").join(stated))

    def to_sheet(self, name: str) -> workbooks.Sheet:
        """Statements are named in a last column, because a mark in the cell would spoil a card number."""
        headings = [*self._headings, *(title for _, title in self._columns)]
        rows = [[*row, *[None] * (len(headings) - len(row))] for row in self._rows]
        if any(self._statements):
            headings.append(self._translate("statement.column"))
            for row, stated in zip(rows, self._statements, strict=True):
                row.append(stated)
        return workbooks.Sheet(headings, rows, name)

    def _find_column(self, field: Field) -> int:
        title = title_with_unit(self._translate.pick(field["title"]), self._translate.pick(field.get("unit")))
        return self._columns.setdefault((field["name"], title), len(self._columns))

    def _to_cell(self, field: Field) -> workbooks.Cell:
        if field["format"] == "amount":
            return workbooks.Amount(field["value"])
        return answer_in_words(field | {"unit": None}, self._translate)
