"""Turns a sheet into rows of a repeating group. A wrong value stays as it is, so that its cell shows the error."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from typing import Any, Final

from chassis.formats.spreadsheets.amounts import convert
from chassis.formats.spreadsheets.cells import word
from chassis.formats.spreadsheets.footers import is_footer, is_total
from chassis.formats.spreadsheets.layouts import Column, Layout, Match
from chassis.formats.spreadsheets.marks import Mark, get_marks
from chassis.formats.spreadsheets.review import Choices, Reason, Review
from chassis.formats.spreadsheets.sheet_reader import SheetReader, open_sheet
from chassis.formats.spreadsheets.table_reader import Table
from gateway.i18n import Catalogue
from gateway.pages.forms.fields import value_of
from onehall.contracts.questions import Question, decimals

_ASIDES: Final = ("序号", "no.", "#", "备注", "签字", "签名", "remark", "remarks")
_LABELLED: Final = re.compile(r"[^0-9]{1,12}[:：]")
_ABOUT_ROWS_BELOW: Final = re.compile(r"(?:^|:)\W*(?:以下|下列)")
_YES_NO: Final = dict.fromkeys(("是", "有", "yes", "true", "1"), "true")
_YES_NO.update(dict.fromkeys(("否", "无", "no", "false", "0"), "false"))


class TooWide(Exception):
    """The sheet has no headings, and more columns than the group."""


@dataclass(frozen=True, slots=True)
class ReadRows:
    """A sheet `is_ordinary` if the list of its rows shows all that its review would say."""

    rows: list[dict[str, Any]]
    review: Review
    is_ordinary: bool


class _GroupLayout(Layout):
    """No column is required, because people may fill in the others afterwards."""

    def __init__(self, group: Question, translate: Catalogue, *, is_pasted: bool) -> None:
        typed = list_typed_columns(group)
        super().__init__([declare_column(question, translate) for question in typed], may_lack_headings=True)
        self._is_pasted = is_pasted
        self._needed = {question.name for question in typed if question.is_required}
        computed = (question for question in group.columns.values() if question.computed)
        self._asides = {*_ASIDES, *(word(heading) for question in computed for heading in _list_headings(question))}

    def match(self, headings: Sequence[str]) -> Iterator[Match]:
        for match in super().match(headings):
            spelled = word(headings[match.at])
            if spelled not in self._asides or spelled in map(word, self.columns[match.key].headings):
                yield match

    def rank(self, matches: Sequence[Match]) -> tuple[int, bool, int]:
        sure, is_whole, known = super().rank(matches)
        return sure, is_whole and self._needed <= {match.key for match in matches}, known

    def may_mean_any(self, heading: str) -> bool:
        return word(heading) not in self._asides

    def reason_to_skip(self, values: Mapping[str, str], cells: Sequence[str]) -> Reason | None:
        if is_total(cells):
            return "total"
        if self.may_end_table(cells):
            return "footer"
        # without a label, the name of an office or a role is an answer like any other
        if _LABELLED.match(next(cell for cell in cells if cell.strip())) and is_footer(cells):
            is_answer = len(self.columns) == 1 or len(set(values.values())) == len(self.columns)
            return None if is_answer else "footer"
        return None if values else "empty"

    def may_end_table(self, cells: Sequence[str]) -> bool:
        """A line such as 以下股东已退出 is about the rows below it, and so is one that is merged over the table."""
        texts = {cell for cell in cells if cell.strip()}
        if len(texts) != 1:
            return False
        merged = sum(Mark.FROM_LEFT in get_marks(cell) for cell in cells)
        return 0 < len(self.columns) - 1 <= merged or bool(_ABOUT_ROWS_BELOW.search(word(texts.pop())))

    def is_shifted(self, cells: Sequence[str], width: int) -> bool:
        return not self._is_pasted and super().is_shifted(cells, width)


def list_typed_columns(group: Question) -> list[Question]:
    return [column for column in group.columns.values() if not column.computed]


def declare_column(question: Question, translate: Catalogue) -> Column:
    unit = decimals.unit_of(question.schema)
    column = Column(question.name, translate.pick(question.title), _list_headings(question), kind="text")
    if question.kind in ("amount", "decimal") and re.match("[万亿]?元", unit):
        return replace(column, kind="amount", unit=unit, similar=".*金额")
    if question.kind in ("amount", "decimal", "number"):
        return replace(column, kind="number", unit=unit)
    return replace(column, kind="month") if question.kind == "month" else column


def _list_headings(question: Question) -> list[str]:
    units = [f"({unit})" for unit in decimals.units_of(question.schema).values()]
    return [title + unit for title in question.title.values() for unit in (*units, "")]


def read_rows(
    group: Question, tables: Iterable[Table], choices: Choices, translate: Catalogue, *, is_pasted: bool
) -> ReadRows:
    """Without any known heading, the columns have the order of the form. Raise `TooWide`."""
    layout = _GroupLayout(group, translate, is_pasted=is_pasted)
    sheet = open_sheet(tables, layout, choices)
    rows = []
    for row in sheet.rows():
        if not sheet.headings.rows and "".join(row.cells[len(layout.columns) :]).strip():
            raise TooWide
        answers = {name: read_cell(group.columns[name], text) for name, text in row.values.items()}
        if any(answer is not None for answer in answers.values()):
            rows.append(answers)
    is_as_seen = not any(
        column["is_hidden"] or convert(Decimal(1), column["unit"], layout.columns[column["key"]].unit) != 1
        for column in sheet.review["columns"]
    )
    is_ordinary = is_as_seen and sheet.review["knows_marks"] and not _may_have_dropped_rows(sheet)
    return ReadRows(rows, sheet.review, is_ordinary)


def _may_have_dropped_rows(sheet: SheetReader) -> bool:
    """Only a lone text in the first line is surely a title. What reads like a signature may be an answer."""
    titles = [line for line, cells in sheet.first[:1] if len(set(filter(None, cells))) == 1]
    groups = sheet.review["left_out"]
    return any(group["reason"] in ("title", "footer") and group["lines"] != titles for group in groups)


def read_cell(column: Question, text: str) -> Any:
    labels = column.schema.get("x-labels", {})
    codes = {word(label): code for code, translations in labels.items() for label in translations.values()}
    if column.schema.get("type") == "boolean":
        codes = _YES_NO
    parts = [text]
    if column.kind == "choices" and word(text) not in codes:
        parts = re.split("[、,，;；\n]", text)
    return value_of(column.schema, [codes.get(word(part), part) for part in parts])
