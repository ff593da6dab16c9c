"""Rewrites the references in a part's questions and rules to the names of the joint form."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, Final

from onehall.contracts.questions.conditions import Condition

Rename = Callable[[str], str]

PARTNERS: Final = ("x-document", "x-until")
"""Keywords that name the other half of one fact: the kind of an ID document, or the end of a period."""
CONDITIONS: Final = ("x-show-if", "x-show-within", "x-show-any")
COMPARISONS: Final = ("x-not-after", "x-unlike")


def renamed_field(schema: Mapping[str, Any], rename: Rename) -> dict[str, Any]:
    def operand(written: str) -> str:
        name, dot, column = written.partition(".")
        return rename(name) + dot + column

    # a joint item has no documents of its own to point to
    field = {key: value for key, value in schema.items() if key != "x-shown-by"}
    field |= {key: rename(field[key]) for key in PARTNERS if key in field}
    field |= {key: [*map(rename, field[key])] for key in COMPARISONS if key in field}
    field |= Condition.of_field(field).rename(rename).as_keys("x-show-")
    if "x-computed" in field:
        field["x-computed"] = {key: [*map(operand, each)] for key, each in field["x-computed"].items()}
    if columns := field.get("items", {}).get("properties"):
        cells = {key: renamed_field(each, lambda n: n if n in columns else rename(n)) for key, each in columns.items()}
        field["items"] = field["items"] | {"properties": cells}
    return field


def renamed_rule(rule: Any, rename: Rename) -> Any:
    """Rename a JSON Schema about the whole form, such as an `if` with its `then`."""
    if isinstance(rule, list):
        return [renamed_rule(each, rename) for each in rule]
    if not isinstance(rule, dict):
        return rule
    nested = ("if", "then", "else", "not", "allOf", "anyOf", "oneOf")
    renamed = rule | {key: renamed_rule(rule[key], rename) for key in nested if key in rule}
    if "required" in rule:
        renamed["required"] = [*dict.fromkeys(map(rename, rule["required"]))]
    if "properties" in rule:
        renamed["properties"] = {rename(name): each for name, each in rule["properties"].items()}
    return renamed


def names_in(schema: Any, renamed: Callable[[Any, Rename], Any] = renamed_field) -> set[str]:
    """Return everything that a field or a rule refers to."""
    found: dict[str, str] = {}
    renamed(schema, lambda name: found.setdefault(name, name))
    return set(found)
