"""Conditional fields: finds out which fields of a form are shown and required with certain answers. Only `cases`
decides whether a form is valid."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from gateway.pages.forms.fields import as_posted, posted_values


def visible_fields(form: Mapping[str, Any], content: Mapping[str, Any]) -> set[str]:
    """Return the names of the fields that the form shows with these answers. If a field depends on another one that is
    hidden, it is hidden, too."""
    properties = form["properties"]
    shown = {name for name, schema in properties.items() if not schema.get("x-show-if")}
    while True:
        more = {
            name
            for name, schema in properties.items()
            if name not in shown
            and all(
                other in shown and as_posted(content.get(other)) in posted_values(values)
                for other, values in schema["x-show-if"].items()
            )
        }
        if not more:
            return shown
        shown |= more


def required(form: Mapping[str, Any], content: Mapping[str, Any]) -> set[str]:
    """Return the names of the fields that need an answer. This includes hidden fields that are required as soon as
    another answer makes the page show them."""
    needed = set(form.get("required", ()))
    for rule in (form, *form.get("allOf", ())):
        condition = rule.get("if")
        if condition is None:
            continue
        branch = rule.get("then" if _is_met(condition, content) else "else", {})
        needed.update(branch.get("required", ()))
        # a field that is only shown when it is required is always required when it is shown
        then = rule.get("then", {}).get("required", ())
        needed.update(name for name in then if form["properties"].get(name, {}).get("x-show-if"))
    return needed


def needed_if(form: Mapping[str, Any]) -> dict[str, dict[str, list[str]]]:
    """Return the fields that are required only after certain answers. Each is mapped to its condition: the names of
    other fields, with the values that make it required. Fields that are only shown under a condition (`x-show-if`) are
    left out."""
    found: dict[str, dict[str, list[str]]] = {}
    for rule in (form, *form.get("allOf", ())):
        condition = rule.get("if", {})
        answers = {
            name: posted_values(schema["enum"] if "enum" in schema else [schema.get("const")])
            for name, schema in condition.get("properties", {}).items()
        }
        if not answers or answers.keys() - set(condition.get("required", ())):
            # a missing answer also meets this condition, so it names no answer that people could choose
            continue
        for name in rule.get("then", {}).get("required", ()):
            if not form["properties"].get(name, {}).get("x-show-if") and name not in form.get("required", ()):
                found.setdefault(name, answers)
    return found


def _is_met(condition: Mapping[str, Any], content: Mapping[str, Any]) -> bool:
    """Return whether the answers meet a condition of the form's schema. Only comparisons with single values are
    supported, since people can follow those. `cases` checks the form with the whole schema."""
    if any(name not in content for name in condition.get("required", ())):
        return False
    return all(
        content[name] in (schema["enum"] if "enum" in schema else [schema.get("const")])
        for name, schema in condition.get("properties", {}).items()
        if name in content
    )
