"""A sheet of a workbook whose rows have answers, or the values that results state."""

from __future__ import annotations

import re
import unicodedata
from collections import Counter
from collections.abc import Sequence
from typing import Final, NamedTuple

from chassis.domain.responses.offers import Field
from chassis.formats.xlsx import workbooks
from gateway.i18n import Catalogue
from gateway.questions.answer_text import answer_in_words, title_with_unit
from onehall.contracts.questions import decimals
from onehall.contracts.questions.unit_conversion import MONEY_IN_TITLE

_LAST_BRACKETS: Final = re.compile(r"\(([^()]*)\)[^()]*$")
_EXACT_DIGITS: Final = 15
"""A spreadsheet rounds longer numbers."""


class _Column(NamedTuple):
    """The title is no part of this, because whoever adds up one of two columns leaves people out."""

    name: str
    kind: str
    units: frozenset[str]
    occurrence: int
    """A row may have an answer and a value of the result under one name."""


class AnswerTable:
    """Collects rows. After the fixed `headings`, their columns may differ, because cases were filed under several
    versions of a form."""

    def __init__(self, headings: Sequence[str], translate: Catalogue) -> None:
        self._headings = headings
        self._translate = translate
        self._titles: dict[_Column, list[str]] = {}
        self._rows: list[list[workbooks.Cell]] = []
        self._statements: list[str] = []

    def add(self, fixed: workbooks.Row, fields: Sequence[Field]) -> None:
        translate = self._translate
        values = {}
        names: Counter[str] = Counter()
        for field in fields:
            names[field["name"]] += 1
            values[self._find_column(field, names[field["name"]])] = self._to_cell(field)
        self._rows.append([*fixed, *map(values.get, self._titles)])
        stated = [translate.pick(field["title"]) for field in fields if field.get("is_statement")]
        self._statements.append(translate("list.comma").join(stated))

    def to_sheet(self, name: str) -> workbooks.Sheet:
        """Statements are named in a last column, because a mark in the cell would spoil a card number."""
        headings = [*self._headings, *self._list_headings()]
        rows = [[*row, *[None] * (len(headings) - len(row))] for row in self._rows]
        if any(self._statements):
            headings.append(self._translate("statement.column"))
            for row, stated in zip(rows, self._statements, strict=True):
                row.append(stated)
        return workbooks.Sheet(headings, rows, name)

    def _list_headings(self) -> list[str]:
        """A heading has every wording of its question, so that the reader notices one that has changed the meaning."""
        headings = []
        counts: Counter[tuple[str, str]] = Counter()
        for column, titles in self._titles.items():
            heading = " / ".join(titles)
            counts[column.name, heading] += 1
            if counts[column.name, heading] > 1:
                heading += f" ({counts[column.name, heading]})"
            headings.append(heading)
        return headings

    def _find_column(self, field: Field, occurrence: int) -> _Column:
        column = _Column(field["name"], _find_kind(field), _find_units(field), occurrence)
        title = title_with_unit(self._translate.pick(field["title"]), self._translate.pick(field.get("unit")))
        titles = self._titles.setdefault(column, [])
        if title not in titles:
            titles.append(title)
        return column

    def _to_cell(self, field: Field) -> workbooks.Cell:
        kind = _find_kind(field)
        if kind == "amount":
            return workbooks.Amount(field["value"])
        if kind in ("number", "decimal"):
            number = decimals.number_of(str(field["value"]))
            if number is not None and len(number.normalize().as_tuple().digits) <= _EXACT_DIGITS:
                return workbooks.Quantity(number)
        return answer_in_words(
            {"value": field["value"], "format": field["format"], "labels": field["labels"]}, self._translate
        )


def _find_kind(field: Field) -> str:
    if field["format"]:
        return str(field["format"])
    if isinstance(field["value"], bool):
        return "yes-no"
    if isinstance(field["value"], int | float) and not field["labels"]:
        return "number"
    return "text"


def _find_units(field: Field) -> frozenset[str]:
    """Only amounts and decimals declare a unit. Whole numbers and texts have it in brackets in their title."""
    kind = _find_kind(field)
    title = unicodedata.normalize("NFKC", field["title"].get("zh-Hans", ""))
    units = set(MONEY_IN_TITLE.findall(title))
    if declared := field.get("unit"):
        units.add(declared.get("zh-Hans", ""))
    elif kind == "amount":
        units.add("元")
    elif kind in ("number", "decimal", "text") and not units:
        units.update(_LAST_BRACKETS.findall(title))
    return frozenset(units)
