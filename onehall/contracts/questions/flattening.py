"""Turns rows into ordinary questions and back, so that pages, masks and checks need not know about rows.

The rows of a repeating group have ids, because files and correction requests must stay with a row when an earlier row
is removed.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from onehall.contracts.questions.form import Answer, Form, Row, cell_key


def flatten(item: Mapping[str, Any], answers: Mapping[str, Any]) -> tuple[dict[str, Any], dict[str, Any]]:
    """Return an item and its answers with a question for each cell, such as `holders-k3-share`.

    A group stays, before its cells. It has no columns any more, and its answer is the list of its rows' ids. The
    documents are left as they are: see `Form.documents_for`.
    """
    fields = (item.get("form") or {}).get("properties", {})
    if not any(each.get("x-kind") == "rows" and "items" in each for each in fields.values()):
        return dict(item), dict(answers)
    form, flat = Form.of(item), dict(answers)
    properties: dict[str, Any] = {}
    keys: dict[str, list[str]] = {}
    required = list(item["form"].get("required", ()))
    for each in form.walk(answers):
        keys.setdefault(each.row.group.name if each.row else each.key, []).append(each.key)
        properties[each.key] = _cell_schema(each, each.row, form) if each.row else each.question.schema
        if each.row and each.is_required and each.is_asked:
            required.append(each.key)
        if each.value is not None:
            flat[each.key] = each.value
    for group in form.groups:
        properties[group.name] = {key: value for key, value in group.schema.items() if key != "items"}
        if group.name in flat:
            flat[group.name] = [row.id for row in form.rows(group.name, answers)]
    layout = [
        {**section, "fields": [key for name in section["fields"] for key in keys[name]]}
        for section in item.get("layout", ())
    ]
    return {**item, "form": {**item["form"], "properties": properties, "required": required}, "layout": layout}, flat


def unflatten(item: Mapping[str, Any], flat: Mapping[str, Any]) -> dict[str, Any]:
    """Return flat answers with their rows as arrays. `item` is the stored one. A row exists if its group lists it."""
    groups = {each.name: each for each in Form.of(item).groups}
    answers = {key: value for key, value in flat.items() if key.partition("-")[0] not in groups}
    for name in groups.keys() & flat.keys():
        answers[name] = [
            {"id": row_id}
            | {column: flat[key] for column in groups[name].columns if (key := cell_key(name, row_id, column)) in flat}
            for row_id in flat[name]
        ]
    return answers


def _cell_schema(cell: Answer, row: Row, form: Form) -> dict[str, Any]:
    """Return the schema of a column with references to its own row, and with the condition of its group."""

    def key(name: str) -> str:
        return f"{row.key}-{name}" if name in row.group.columns else name

    schema = {**cell.question.schema, "x-title": cell.title, "x-required": cell.is_required}
    for keyword in ("x-show-if", "x-show-within"):
        own = {key(name): test for name, test in schema.get(keyword, {}).items()}
        if tests := row.group.schema.get(keyword, {}) | own:
            schema[keyword] = tests
    if groups := row.group.asked_if.any_of + cell.question.asked_if.rename(key).any_of:
        schema["x-show-any"] = [group.as_keys() for group in groups]
    schema |= {keyword: key(schema[keyword]) for keyword in ("x-document", "x-until") if keyword in schema}
    schema |= {keyword: [*map(key, schema[keyword])] for keyword in ("x-not-after", "x-unlike") if keyword in schema}
    if computed := cell.question.computed:
        schema["x-computed"] = {computed[0]: [*map(key, computed[1])]}
    codes = (f"{each.code}--{row.id}" if each.for_each else each.code for each in form.documents)
    if f"{schema.get('x-shown-by')}--{row.id}" in codes:
        schema["x-shown-by"] += f"--{row.id}"
    return schema
