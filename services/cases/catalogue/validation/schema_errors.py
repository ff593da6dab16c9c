"""Explains violations of a JSON Schema to editors, with a proposal, and finds keywords of forms that have no effect."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from difflib import get_close_matches
from typing import Any, Final

from jsonschema import Draft202012Validator

from services.cases.catalogue.result_fields import granted_in
from services.cases.catalogue.validation.error_messages import localize
from services.cases.rules import validation

Keys = tuple[str | int, ...]

_PATTERNS: Final = {
    "^[A-Za-z0-9]": "pattern-item",
    "^[a-z0-9]": "pattern-code",
    "^[a-z]": "pattern-field",
    "^[1-9]": "pattern-region",
    "^-?[0-9]": "pattern-amount",
    "^[0-9]+": "pattern-amount",
}
"""The beginnings of the item schema's patterns, with the message that describes each."""
_LIMITS: Final = {
    "minimum": "too-small",
    "maximum": "too-large",
    "minLength": "empty",
    "maxLength": "too-long",
    "minItems": "too-few",
    "minProperties": "too-few",
    "maxItems": "too-many",
    "maxProperties": "too-many",
    "uniqueItems": "repeated",
    "oneOf": "condition-shape",
}
_SUBSCHEMAS: Final = ("if", "then", "else", "not", "allOf", "anyOf", "oneOf", "items")
_STANDARD: Final = frozenset(
    {*Draft202012Validator.VALIDATORS, *_SUBSCHEMAS}
    | {"$schema", "$id", "$defs", "$comment", "title", "description", "default", "examples", "readOnly"}
)


@dataclass(frozen=True, slots=True)
class Violation:
    """`keys` lead to what is wrong or missing. `meant` is the key that was probably meant instead of the last one."""

    keys: Keys
    message: dict[str, str]
    meant: str | None = None


def json_path(keys: Iterable[str | int]) -> str:
    return "$" + "".join(f"[{key}]" if isinstance(key, int) else f".{key}" for key in keys)


def nearest(word: object, known: Iterable[object]) -> str | None:
    return next(iter(get_close_matches(str(word)[:100].lower(), list(map(str, known)), n=1, cutoff=0.7)), None)


def explain(error: Any) -> Iterator[Violation]:
    """Yield what an error of jsonschema means. For unknown or missing keys, that names only their parent."""
    keys, rule, expected, value = tuple(error.absolute_path), error.validator, error.validator_value, error.instance
    known = error.schema.get("properties", {}) if isinstance(error.schema, dict) else {}
    if rule == "additionalProperties":
        for key in (each for each in value if each not in known):
            yield Violation((*keys, key), _unknown("unknown-key", key, known), nearest(key, known))
    elif rule == "required":
        misspelt = {nearest(key, known) for key in value if key not in known}
        missing = (key for key in expected if key not in value and key not in misspelt)
        yield from (Violation((*keys, key), localize("missing", name=key)) for key in missing)
    else:
        is_key = "propertyNames" in error.absolute_schema_path
        yield Violation((*keys, value) if is_key else keys, _message(rule, expected, value))


def _message(rule: str, expected: Any, value: Any) -> dict[str, str]:
    if rule in ("enum", "const"):
        return _unknown("unknown-value", value, expected if rule == "enum" else [expected])
    if rule == "type":
        type_name = expected if isinstance(expected, str) else expected[0]
        return localize("one-text" if type_name == "string" and isinstance(value, list) else f"type-{type_name}")
    if rule == "pattern":
        return localize(next((key for start, key in _PATTERNS.items() if expected.startswith(start)), "pattern-number"))
    return localize(_LIMITS.get(rule, "not-here"), limit=str(expected))


def _unknown(message: str, word: object, known: Iterable[object]) -> dict[str, str]:
    near = nearest(word, known)
    proposal = localize("meant", near=near) if near else localize("one-of", known=", ".join(map(str, known)))
    return localize(message, word=str(word)[:80], proposal=proposal)


def find_ineffective(description: Mapping[str, Any], definitions: Mapping[str, Any]) -> Iterator[Violation]:
    """Yield the keywords and formats in an item's forms that nothing reads. JSON Schema itself ignores them.
    `definitions` are those of the item schema."""
    ours = [*definitions["field"]["properties"], "x-order"]
    yield from _ineffective(description.get("form"), ("form",), ours)
    for index, step in enumerate(description.get("steps", ())):
        yield from _ineffective(step.get("form"), ("steps", index, "form"), ours)
    granted = {"properties": granted_in(description)}
    yield from _ineffective(granted, ("result", "granted"), [*ours, *definitions["granted"]["properties"]])


def _ineffective(schema: Any, keys: Keys, ours: list[str]) -> Iterator[Violation]:
    for index, each in enumerate(schema) if isinstance(schema, list) else ():
        yield from _ineffective(each, (*keys, index), ours)
    for key, value in schema.items() if isinstance(schema, dict) else ():
        if key in ("properties", "$defs", "dependentSchemas") and isinstance(value, dict):
            yield from (found for name in value for found in _ineffective(value[name], (*keys, key, name), ours))
        elif key in _SUBSCHEMAS:
            yield from _ineffective(value, (*keys, key), ours)
        elif key == "format" and str(value) not in validation.FORMATS.checkers:
            yield Violation((*keys, key), _unknown("unknown-format", value, validation.FORMATS.checkers))
        elif key not in _STANDARD and key not in ours:
            near = nearest(key, ours if str(key).startswith("x-") else [*ours, *_STANDARD])
            proposal = localize("meant", near=near) if near else localize("remove")
            yield Violation((*keys, key), localize("unknown-key", word=key, proposal=proposal))
