"""JSON Schema validation that remembers what was valid. The editor checks a whole item at each save, although only one
of its questions has changed."""

from __future__ import annotations

import hashlib
from typing import Any, Final

from jsonschema import Draft202012Validator
from jsonschema.validators import extend

_MAX_ENTRIES: Final = 10_000
_VALID: Final[dict[tuple[int, bytes], object]] = {}
"""An entry holds its rule, so that no other object can get that `id`."""


def memoized_validator(base: Any, **changes: Any) -> Any:
    """Return a validator class like `jsonschema.validators.extend`. Its schemas must never be modified."""
    validator: Any = extend(base, **changes)  # type: ignore[no-untyped-call]
    descend = validator.descend

    def descend_once(self: Any, instance: Any, schema: Any, *args: Any, **kwargs: Any) -> Any:
        errors = descend(self, instance, schema, *args, **kwargs)
        if not isinstance(instance, dict | list):
            return errors
        # two validators share parts of their schemas, in which references lead to different definitions
        key = _key(schema, id(validator), instance)
        if key in _VALID:
            return iter(())
        if not (found := list(errors)):
            _remember(key, schema)
        return iter(found)

    validator.descend = descend_once
    return validator


def check_form_schema(form: dict[str, Any]) -> None:
    """Raise `SchemaError` if a form is no JSON Schema."""
    fields = form["properties"]
    parts: list[Any] = [form | {"properties": {}}, *fields.values()] if isinstance(fields, dict) else [form]
    for part in parts:
        key = _key(Draft202012Validator, part)
        if key not in _VALID:
            Draft202012Validator.check_schema(part)
            _remember(key, Draft202012Validator)


def _key(rule: object, *values: object) -> tuple[int, bytes]:
    return id(rule), hashlib.sha256(repr(values).encode()).digest()


def _remember(key: tuple[int, bytes], rule: object) -> None:
    if len(_VALID) >= _MAX_ENTRIES:
        _VALID.clear()
    _VALID[key] = rule
