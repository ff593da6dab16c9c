"""Repeating groups on pages. A group is a list with buttons, and each of its rows has a page with the fields.

So no page posts all rows. It posts changes, by the keys that drafts use: `holders-k3-share` sets a cell, and
`holders-k3` adds the row with `True` or removes it with `None`.

A required group with one column needs no such page for its first row: see `is_asked_in_place`.

Rows cannot be edited offline. A form with rows cannot use quick filing, in which registers fill in the whole form.
"""

from __future__ import annotations

import secrets
from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import Any, Final

from starlette.datastructures import FormData

from gateway.i18n import Catalogue
from gateway.pages.forms.field_names import posted_answers
from gateway.pages.forms.fields import Field, ListedRow, RowList, Section, value_of
from gateway.pages.forms.schema_form import ASKED, FilledForm
from onehall.contracts.questions import ROW_ID, Form, flatten, unflatten

ADD: Final = "_add_row"
OPEN: Final = "_open_row"
IMPORT: Final = "_import_rows"
REMOVE: Final = "_remove_row"
"""The names of a list's buttons. The value of each is the key of a row."""


def group_of(key: str) -> str:
    return key.partition("-")[0]


def row_of(cell: str) -> str:
    """Return the key of a cell's row, or an empty string for a question outside rows."""
    return cell.rpartition("-")[0]


def is_row(form: Form, key: str) -> bool:
    group, _, row_id = key.partition("-")
    return group in form.questions and form.questions[group].kind == "rows" and bool(ROW_ID.fullmatch(row_id))


def new_row_key(group: str) -> str:
    """The page has the new row's id, so that pressing its button twice adds one row."""
    return f"{group}-{secrets.token_hex(4)}"


def is_asked_in_place(form: Form, group: str) -> bool:
    """Return whether a group's first row is asked for like an ordinary question, which saves the presses of its page.

    This takes a required group with one typed column. Formulas and documents would follow the row only after a reload.
    """
    question = form.questions[group]
    if not question.is_required or len(question.columns) != 1:
        return False
    (column,) = question.columns.values()
    has_formulas = any(each.computed for each in (column, *form.questions.values()))
    has_documents = any(document.for_each == group for document in form.documents)
    is_typed = column.kind not in ("choice", "choices", "yes-no", "list")
    return is_typed and column.is_required and not (column.asked_if or has_formulas or has_documents)


def build_first_cell(item: Mapping[str, Any], group: str, translate: Catalogue) -> Field:
    """Return the field of a row that is not in the draft yet. Saving its answer adds the row."""
    key = new_row_key(group)
    form = FilledForm.filled(dict(item), with_changes(item, {}, {key: True}), translate)
    return next(field for section in form.sections for field in section.fields if row_of(field.name) == key)


def pressed_row(posted: FormData, item: Mapping[str, Any], *names: str) -> str:
    """Return the key of the row whose button was pressed, or that one of the fields `names` has, or an empty string."""
    key = next((str(posted[name]) for name in names or (REMOVE, ADD, OPEN, IMPORT) if name in posted), "")
    return key if key and is_row(Form.of(item), key) else ""


def changes_in(posted: FormData, item: Mapping[str, Any], keys: Iterable[Any] | None = None) -> dict[str, Any]:
    """Return the posted answers to some questions, by default those that were on the page, and the row that a button
    adds or removes. A question that was left empty has `None`."""
    form, changes = Form.of(item), dict[str, Any]()
    answers = posted_answers(posted)
    for key in map(str, posted.getlist(ASKED) if keys is None else keys):
        question = form.question(key) if key in form.questions or is_row(form, row_of(key)) else None
        if question and question.kind != "rows" and not question.computed:
            changes[key] = value_of(question.schema, answers.getlist(key))
    if (row := pressed_row(posted, item)) and OPEN not in posted and IMPORT not in posted:
        changes[row] = None if REMOVE in posted else True
    if row and (ADD in posted or IMPORT in posted) and is_asked_in_place(form, group_of(row)):
        # a field in place that was left empty must not leave an empty row before the new ones
        empty_rows = [row_of(key) for key, value in changes.items() if value is None]
        changes |= {key: None for key in empty_rows if group_of(key) == group_of(row)}
    return changes


def with_changes(item: Mapping[str, Any], answers: Mapping[str, Any], changes: Mapping[str, Any]) -> dict[str, Any]:
    """Return answers after these changes. As in a draft, a cell of an unknown row adds the row."""
    if not changes:
        return dict(answers)
    flat = flatten(item, answers)[1] | dict(changes)
    for group, row_id in dict.fromkeys(tuple(key.split("-")[:2]) for key in changes if "-" in key):
        ids = dict.fromkeys([*(flat.get(group) or ()), row_id])
        if not changes.get(f"{group}-{row_id}", True):
            del ids[row_id]
        flat[group] = list(ids) or None
    return unflatten(item, {key: value for key, value in flat.items() if value is not None})


def with_lists(
    form: FilledForm,
    item: Mapping[str, Any],
    *,
    masked: bool = False,
    may_import: bool = False,
    in_place: bool = False,
) -> FilledForm:
    """Return the form as templates draw it: each group has its list, which shows the cells instead of their fields.

    With `in_place`, an empty list may have the field of its first row. The page must save that cell in a draft.
    """
    fields = {field.name: field for section in form.sections for field in section.fields}
    if not any(field.control == "rows" for field in fields.values()):
        return form
    model, pick = Form.of(item), form.translate.pick

    def listed(field: Field, heading: str) -> Field:
        if field.control != "rows":
            return replace(field, control="cell") if row_of(field.name) else field
        group, rows = model.questions[field.name], []
        for row in model.rows(field.name, {field.name: [{"id": each} for each in field.value]}):
            cells = [
                (replace(cell, label=pick(column.title)), _text_of(cell, form, masked=masked))
                for name, column in group.columns.items()
                if (cell := fields.get(f"{row.key}-{name}")) and cell.is_asked
            ]
            rows.append(ListedRow(row.key, pick(row.title), cells))
        # the browser's back button leaves an empty row behind
        new_key = next((row.key for row in rows if row.is_empty), new_row_key(field.name))
        title = pick(group.schema.get("x-row-title", group.title))
        row_list = RowList(title, rows, group.max_rows, new_key, heading == field.label, may_import)
        is_empty = len(rows) <= 1 and all(row.is_empty for row in rows)
        if not (in_place and is_empty and field.is_asked and is_asked_in_place(model, field.name)):
            return replace(field, listed=row_list)
        first = rows[0].cells[0][0] if rows else build_first_cell(item, field.name, form.translate)
        first = replace(first, label=first.own_label, autocomplete=field.autocomplete)
        return replace(field, listed=replace(row_list, rows=[], new_key=new_row_key(field.name), first_cell=first))

    return replace(
        form,
        sections=tuple(
            replace(part, fields=tuple(listed(each, part.title) for each in part.fields)) for part in form.sections
        ),
    )


def _text_of(cell: Field, form: FilledForm, *, masked: bool) -> str:
    if not cell.has_answer:
        return ""
    return form.overseen(cell) if masked else form.answer(cell, masked=False)


def page_of_row(form: FilledForm, item: Mapping[str, Any], key: str) -> FilledForm:
    """Return a form whose only section is a row. It has no section if the form does not ask for this row."""
    model, pick = Form.of(item), form.translate.pick
    row = next((each for each in model.rows(group_of(key), form.content) if each.key == key), None)
    if row is None:
        return replace(form, sections=())
    others = {field.name: field for section in form.sections for field in section.fields}
    cells = [replace(others.pop(f"{key}-{name}"), label=pick(each.title)) for name, each in row.group.columns.items()]
    sections = (Section(pick(row.title), tuple(cells)), Section("", tuple(others.values())))
    return replace(form, sections=sections).page_of([1])
