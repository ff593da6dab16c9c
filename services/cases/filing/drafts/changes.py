"""Turns the changes that a client sends into one value for each entry of a draft: a field, a row or a cell."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Collection, Iterator, Mapping
from typing import Any, Final

from chassis.domain.question_kinds import as_meant
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.questions import ROW_ID, Form, Question, cell_key
from services.cases.filing.drafts.domain import Draft, SaveId, order_key, row_of
from services.cases.rules import answer_validation, validation
from services.cases.rules.validation import FormValidator, escaped, field_error

MAX_ROWS_EVER: Final = 2_000
"""How many rows a draft can get in its life. It remembers the id of each one that was removed."""
_MAX_FIELDS: Final = 200
_ID_LENGTH: Final = 10


def require_object(changes: object) -> dict[str, Any]:
    if not isinstance(changes, dict):
        raise InvalidInput([field_error("/form", "type", "object")])
    if sum(row_of(key) is None for key in changes) > _MAX_FIELDS:
        raise InvalidInput([field_error("/form", "maxProperties", _MAX_FIELDS)])
    return changes


def split(
    changes: Mapping[str, Any],
    validator: FormValidator,
    draft: Draft,
    base: int,
    save: SaveId | None,
    beside_form: Collection[str] = (),
) -> dict[str, Any]:
    """Return the changes by the keys of entries, in their canonical spelling. Computed values are left out, so a client
    can send back a form that it has read and changed. Raise `InvalidInput` for what has no place in the form."""
    form = validator.form
    validation.require_storable(changes, "/form", validator.max_bytes)
    if errors := [error for key, value in changes.items() for error in _errors(form, beside_form, key, value)]:
        raise InvalidInput(errors[: validation.MAX_ERRORS])
    values: dict[str, Any] = {}
    for key, value in changes.items():
        question = form.question(key)
        if question is None:
            values[key] = value
        elif question.columns:
            values = _split_array(question, value or [], draft, base, save) | values
        elif not question.computed:
            values[key] = None if value == [] and question.kind == "choices" else as_meant(question.schema, value)
    return values


def require_within_limits(draft: Draft, before: Draft, validator: FormValidator) -> None:
    """A newer form may allow fewer rows than the draft has, so only a group that grows is refused."""
    for group in validator.form.groups:
        if len(draft.row_ids(group.name)) > max(group.max_rows, len(before.row_ids(group.name))):
            raise InvalidInput([field_error(f"/form/{group.name}", "maxItems", group.max_rows)])
    if sum(row_of(key) == key for key in draft.entries) > MAX_ROWS_EVER:
        raise InvalidInput([field_error("/form", "maxItems", MAX_ROWS_EVER)])
    validation.require_storable(draft.form, "/form", validator.max_bytes)


def _errors(form: Form, beside_form: Collection[str], key: str, value: object) -> Iterator[Fault]:
    if key in beside_form:
        if not isinstance(value, str | None):
            yield field_error(f"/form/{key}", "type", "string")
        return
    name, *within = key.split("-", 2)
    question, pointer = form.questions.get(name), f"/form/{escaped(key)}"
    if question is None or (within and not _is_row_or_cell(question, *within)):
        yield field_error(pointer, "additionalProperties", False)
    elif len(within) == 1 and value is not True and value is not None:
        yield field_error(pointer, "enum", [True, None])
    elif question.columns and not within and value is not None:
        yield from _errors_of_array(question, value, pointer)


def _is_row_or_cell(group: Question, row_id: str, column: str | None = None) -> bool:
    return bool(group.columns and ROW_ID.fullmatch(row_id) and (column is None or column in group.columns))


def _errors_of_array(group: Question, rows: object, pointer: str) -> Iterator[Fault]:
    if not isinstance(rows, list):
        yield field_error(pointer, "type", "array")
    elif len(rows) > group.max_rows:
        yield field_error(pointer, "maxItems", group.max_rows)
    else:
        for index, row in enumerate(rows):
            if not isinstance(row, dict):
                yield field_error(f"{pointer}/{index}", "type", "object")
                continue
            for name in sorted(row.keys() - {"id", *group.columns}):
                yield field_error(f"{pointer}/{index}/{escaped(name)}", "additionalProperties", False)
        for index, rule, expected in answer_validation.wrong_row_ids(rows):
            yield field_error(f"{pointer}/{index}/id", rule, expected)


def _split_array(
    group: Question, rows: list[dict[str, Any]], draft: Draft, base: int, save: SaveId | None
) -> dict[str, Any]:
    """An array replaces the rows that its sender knew. Those that others have added since `base` stay."""
    order = draft.entries.get(order_key(group.name))
    if save and save.number is not None and save.number < draft.array_saves.get(order_key(group.name) + save.page, 0):
        return {}
    sent, stored = _by_id(group, rows, draft, base), draft.row_ids(group.name)
    values: dict[str, Any] = {}
    for row_id in stored:
        if row_id not in sent and draft.entries[key := f"{group.name}-{row_id}"].is_known(base, save):
            values[key] = None
    for row_id, cells in sent.items():
        values[f"{group.name}-{row_id}"] = True
        values |= {cell_key(group.name, row_id, column): value for column, value in cells.items()}
    ids = [each for each in sent if each in stored or f"{group.name}-{each}" not in draft.entries]
    is_reordered = [each for each in dict.fromkeys((*stored, *ids)) if each in sent] != ids
    # an unchanged order is sent, too, because its key tells `merge` that this save has the whole group
    return values | {order_key(group.name): ids if is_reordered else order and order.value}


def _by_id(group: Question, rows: list[dict[str, Any]], draft: Draft, base: int) -> dict[str, dict[str, Any]]:
    """Return the cells of each row. A row without an id is a stored one only if all its cells are equal: its position
    would give it the files of another row. The id of a new row follows from the request, so a retry has the same."""
    columns = {name: each.schema for name, each in group.columns.items() if not each.computed}
    named = {row.get("id") for row in rows}
    stored = draft.form.get(group.name, ())
    others = {row["id"]: {name: row.get(name) for name in columns} for row in stored if row["id"] not in named}
    found: dict[str, dict[str, Any]] = {}
    for position, row in enumerate(rows):
        cells = {name: as_meant(schema, row.get(name)) for name, schema in columns.items()}
        new_id = hashlib.sha256(json.dumps([draft.id, base, position, cells]).encode()).hexdigest()[:_ID_LENGTH]
        while new_id in named or new_id in found:
            new_id = hashlib.sha256(new_id.encode()).hexdigest()[:_ID_LENGTH]
        is_retry = f"{group.name}-{new_id}" in draft.entries
        equal = (row_id for row_id, each in others.items() if each == cells and row_id not in found)
        found[row.get("id") or (new_id if is_retry else next(equal, new_id))] = cells
    return found
