"""Turns a sheet into rows of a repeating group. A wrong value stays as it is, so that its cell shows the error."""

from __future__ import annotations

import re
import unicodedata
from typing import Any, Final

from gateway.files.sheets import Sheet
from gateway.pages.forms.fields import value_of
from onehall.contracts.questions import Question, decimals

_HEADING_ROWS: Final = 10
"""How far down the headings may stand, below a title and notes."""

_MARKS: Final = re.compile(r"[\s*:]|\((?:必填|选填|選填|required|optional)\)")
_SERIAL: Final = ("", "序号", "序號", "no.", "#")
_TOTAL: Final = re.compile("[合总總][计計]|total")
_YES_NO: Final = dict.fromkeys(("是", "有", "yes", "true", "1"), "true")
_YES_NO.update(dict.fromkeys(("否", "无", "無", "no", "false", "0"), "false"))


class SheetRefused(Exception):
    """The columns cannot be told apart. `heading` is the one that is unknown or repeated, if there are headings."""

    def __init__(self, heading: str = "") -> None:
        super().__init__()
        self.heading = heading


def list_typed_columns(group: Question) -> list[Question]:
    return [column for column in group.columns.values() if not column.computed]


def read_rows(group: Question, sheets: list[Sheet]) -> list[dict[str, Any]]:
    """Read the sheet with the most known headings. Without any, the columns have the order of the form."""
    known = {spelling: column for column in group.columns.values() for spelling in _list_spellings(column)}
    candidates = [sheet[index:] for sheet in sheets for index in range(min(len(sheet), _HEADING_ROWS))]
    lines = max(candidates, key=lambda lines: len(known.keys() & map(_fold, lines[0])))
    columns = dict(enumerate(list_typed_columns(group)))
    if known.keys() & map(_fold, lines[0]):
        columns = _match_headings(group, known, lines[0])
        lines = lines[1:]
    elif any("".join(line[len(columns) :]).strip() for line in lines):
        raise SheetRefused
    if lines and _TOTAL.fullmatch(next(filter(None, map(_fold, lines[-1])), "")):
        lines = lines[:-1]
    rows = (
        {column.name: read_cell(column, line[index]) for index, column in columns.items() if index < len(line)}
        for line in lines
    )
    return [row for row in rows if any(value is not None for value in row.values())]


def _match_headings(group: Question, known: dict[str, Question], headings: list[str]) -> dict[int, Question]:
    columns: dict[int, Question] = {}
    unknown = []
    for index, heading in enumerate(headings):
        column = known.get(_fold(heading))
        if column in columns.values():
            raise SheetRefused(heading)
        if column is None and _fold(heading) not in _SERIAL:
            unknown.append(heading)
        if column and not column.computed:
            columns[index] = column
    # it may be one of the absent columns under another name or in another unit
    if unknown and len(columns) < len(list_typed_columns(group)):
        raise SheetRefused(unknown[0])
    return columns


def _list_spellings(column: Question) -> list[str]:
    units = [f"({unit})" for unit in (decimals.units_of(column.schema) or {}).values()]
    return [_fold(title + unit) for title in column.title.values() for unit in ("", *units)]


def read_cell(column: Question, text: str) -> Any:
    labels = column.schema.get("x-labels", {})
    codes = {_fold(label): code for code, translations in labels.items() for label in translations.values()}
    if column.schema.get("type") == "boolean":
        codes = _YES_NO
    parts = [text]
    if column.kind == "choices" and _fold(text) not in codes:
        parts = re.split("[、,，;；\n]", text)
    return value_of(column.schema, [codes.get(_fold(part), part) for part in parts])


def _fold(text: str) -> str:
    return _MARKS.sub("", unicodedata.normalize("NFKC", text).casefold())
