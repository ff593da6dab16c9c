"""Writes the workbook: with examples, or filled with the directory and the staff."""

from __future__ import annotations

import io
from collections.abc import Iterator, Sequence
from typing import Any, Final

import xlsxwriter
from xlsxwriter.utility import xl_col_to_name

from chassis.domain.responses.staff_import import ListedStaff
from chassis.formats.xlsx.writer_process import width_of
from gateway.pages.city.workbook import cell_values, layout
from gateway.pages.city.workbook.layout import LAYOUTS, Layout
from gateway.pages.city.workbook.name_lookup import Entry, Names, name_of
from onehall.contracts.city import Directory

Cells = dict[str, str]

_HEADINGS_ROW: Final = 2
"""Above it are the note for the sheet, and those for its columns."""
_LINE_HEIGHT: Final = 15
_NOTE_WIDTH: Final = 80
_FORMATS: Final[dict[str, dict[str, Any]]] = {
    # as text, so that a spreadsheet keeps leading zeros and long codes, and computes nothing
    "text": {},
    "example": {"font_color": "#6b7280", "bg_color": "#f3f4f6"},
    "note": {"text_wrap": True, "bg_color": "#fff8e1", "valign": "vcenter"},
    "hint": {"text_wrap": True, "font_color": "#4b5563", "font_size": 9, "valign": "top", "right": 4},
    "heading": {"bold": True, "font_color": "#ffffff", "bg_color": "#1d4f91"},
}


def write(directory: Directory, staff: Sequence[ListedStaff]) -> bytes:
    """Return the workbook. A sheet without rows has its example."""
    names = Names(directory)
    rows = {
        "regions": [_cells(layout.REGIONS, each, names) for each in names.of["regions"].entries.values()],
        "departments": list(_departments(names)),
        "halls": [_cells(layout.HALLS, each, names) for each in names.of["halls"].entries.values()],
        "staff": [_person(each, names) for each in staff],
    }
    file = io.BytesIO()
    with xlsxwriter.Workbook(file, {"in_memory": True}) as book:
        formats = {name: book.add_format(style | {"num_format": "@"}) for name, style in _FORMATS.items()}
        for each in LAYOUTS:
            sheet = book.add_worksheet(each.name)
            _write_head(sheet, each, formats)
            example = {column.key: column.example for column in each.columns}
            style = formats["text" if rows[each.kind] else "example"]
            for number, cells in enumerate(rows[each.kind] or [example], _HEADINGS_ROW + 1):
                for index, column in enumerate(each.columns):
                    if text := cells.get(column.key):
                        sheet.write_string(number, index, text, style)
                    elif cells is example:
                        sheet.write_blank(number, index, None, style)
    return file.getvalue()


def _cells(sheet: Layout, entry: Entry, names: Names) -> Cells:
    return {column.key: cell_values.shown(entry, column.key, names) for column in sheet.columns}


def _departments(names: Names) -> Iterator[Cells]:
    for code, department in names.of["departments"].entries.items():
        own = _cells(layout.DEPARTMENTS, department, names)
        offices = [each for each in names.of["offices"].entries.values() if each["department"] == code]
        if department.get("closed") or not offices:
            yield own
        for office in offices:
            cells = _cells(layout.DEPARTMENTS, office, names)
            yield cells | {
                "full_name": cells["name"],
                "name": name_of(department),
                "aliases": own["aliases"],
                "code": code,
            }


def _person(person: ListedStaff, names: Names) -> Cells:
    return {
        "name": person["name"],
        "username": person["username"],
        "roles": "、".join(layout.ROLES[role][0] for role in person["roles"]),
        "department": names.of["departments"].label(person["department"] or ""),
        "hall": names.of["halls"].label(person["hall"] or ""),
        "region": names.of["regions"].label(person.get("region") or ""),
    }


def _write_head(sheet: Any, of: Layout, formats: dict[str, Any]) -> None:
    # the note must fit on a screen, however many columns there are
    last = next(i for i in range(len(of.columns)) if sum(each.width for each in of.columns[: i + 1]) > _NOTE_WIDTH)
    sheet.merge_range(0, 0, 0, last, of.note, formats["note"])
    sheet.set_row(0, _LINE_HEIGHT * (width_of(of.note) // _NOTE_WIDTH + 1.5))
    sheet.set_row(1, _LINE_HEIGHT * max(width_of(each.note) // each.width + 1 for each in of.columns))
    for index, column in enumerate(of.columns):
        sheet.set_column(index, index, column.width, formats["text"])
        sheet.write_string(1, index, column.note, formats["hint"])
        sheet.write_string(_HEADINGS_ROW, index, column.heading + "*" * column.is_required, formats["heading"])
        if column.choices:
            # a list only offers values: a cell may have several, another spelling, or an entry that exists already
            rule = {"validate": "list", "source": _source(column.choices), "show_error": False}
            sheet.data_validation(_HEADINGS_ROW + 1, index, _HEADINGS_ROW + 1 + of.max_rows, index, rule)
    sheet.freeze_panes(_HEADINGS_ROW + 1, 1)
    sheet.ignore_errors({"number_stored_as_text": f"A1:{xl_col_to_name(len(of.columns))}1048576"})
    sheet.set_landscape()
    sheet.fit_to_pages(1, 0)


def _source(choices: tuple[str, ...] | str) -> list[str] | str:
    if isinstance(choices, tuple):
        return list(choices)
    other = next(each for each in LAYOUTS if each.kind == choices)
    return f"='{other.name}'!$A${_HEADINGS_ROW + 2}:$A${_HEADINGS_ROW + 2 + other.max_rows}"
