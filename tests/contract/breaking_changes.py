"""Detects breaking changes between two versions of a JSON Schema or an OpenAPI document. It finds where the newer one
accepts less, or promises less."""

from __future__ import annotations

from collections.abc import Iterator
from math import inf
from typing import Any

Schema = dict[str, Any]

_LOWER_BOUNDS = ("minLength", "minimum", "exclusiveMinimum", "minItems", "minProperties")
_UPPER_BOUNDS = ("maxLength", "maximum", "exclusiveMaximum", "maxItems", "maxProperties")
_EXACT = ("pattern", "const")
"""The keywords of a schema whose value must not change. `format` is not one of them, because it only describes a value
and refuses none (JSON Schema 2020-12, validation, section 7.2.1)."""
_MAX_DEPTH = 12
"""How many references are followed one after the other. There must be a limit, because a schema may refer to itself."""


class Comparison:
    """Compares an older and a newer document. Its methods yield a line for each breaking change, which says where it is
    in the document."""

    def __init__(self, old: Schema, new: Schema) -> None:
        self._old, self._new = old, new

    def operations(self) -> Iterator[str]:
        """Yield what a client that was written for the old OpenAPI document can no longer do, or no longer gets."""
        for path, methods in self._old["paths"].items():
            for method, old in methods.items():
                location = f"{method.upper()} {path}"
                new = self._new["paths"].get(path, {}).get(method)
                if new is None:
                    yield f"{location} is gone"
                    continue
                yield from self._parameters(location, old, new)
                yield from self._body(f"{location} body", old.get("requestBody", {}), new.get("requestBody", {}))
                yield from self._responses(location, old["responses"], new["responses"])

    def _parameters(self, location: str, old: Schema, new: Schema) -> Iterator[str]:
        before, now = ({(each["in"], each["name"]): each for each in side.get("parameters", ())} for side in (old, new))
        for key, parameter in now.items():
            if parameter.get("required") and not before.get(key, {}).get("required"):
                yield f"{location} demands {key[1]}"
        for key, parameter in before.items():
            if key not in now:
                yield f"{location} no longer takes {key[1]}"
            else:
                # a URL has no null: a parameter without a value is left out
                forms = [form for form in _forms(parameter["schema"]) if form.get("type") != "null"]
                yield from self.input_changes(f"{location} {key[1]}", {"anyOf": forms}, now[key]["schema"])

    def _body(self, location: str, old: Schema, new: Schema) -> Iterator[str]:
        if new.get("required") and not old.get("required"):
            yield f"{location} is demanded"
        for kind, content in old.get("content", {}).items():
            if kind not in new.get("content", {}):
                yield f"{location} may no longer be {kind}"
            else:
                yield from self.input_changes(
                    location, content.get("schema", {}), new["content"][kind].get("schema", {})
                )

    def _responses(self, location: str, old: Schema, new: Schema) -> Iterator[str]:
        for status, response in old.items():
            if status.startswith("2") and status not in new:
                yield f"{location} no longer answers {status}"
            for kind, content in response.get("content", {}).items():
                now = new.get(status, {}).get("content", {}).get(kind)
                if status.startswith("2") and now is None:
                    yield f"{location} no longer answers with {kind}"
                elif now is not None:
                    yield from self.output_changes(
                        f"{location} {status}", content.get("schema", {}), now.get("schema", {})
                    )

    def input_changes(self, location: str, old: Schema, new: Schema, depth: int = 0) -> Iterator[str]:
        """Yield the values that the schema `old` accepts and `new` refuses. The schemas are for something that clients
        send."""
        old, new = self._resolved(old, self._old), self._resolved(new, self._new)
        if depth > _MAX_DEPTH or old == new:
            return
        if "anyOf" in old or "anyOf" in new:
            for form in _forms(old):
                if all(any(self.input_changes(location, form, other, depth + 1)) for other in _forms(new)):
                    yield f"{location}: it no longer takes {form}"
            return
        yield from (f"{location}: {change}" for change in _narrower(old, new))
        for name in set(new.get("required", ())) - set(old.get("required", ())):
            yield f"{location}/{name} is demanded"
        yield from self._members(location, old, new, depth, self.input_changes)

    def output_changes(self, location: str, old: Schema, new: Schema, depth: int = 0) -> Iterator[str]:
        """Yield what the schema `old` promises and `new` does not. The schemas are for something that clients
        receive."""
        old, new = self._resolved(old, self._old), self._resolved(new, self._new)
        if depth > _MAX_DEPTH or old == new:
            return
        if "anyOf" in old or "anyOf" in new:
            for form in _forms(new):
                if all(any(self.output_changes(location, other, form, depth + 1)) for other in _forms(old)):
                    yield f"{location}: it gives {form}"
            return
        if not _types(new) <= _types(old):
            yield f"{location}: its types are {sorted(_types(new))} now, and were {sorted(_types(old))}"
        for name in set(old.get("required", ())) - set(new.get("required", ())):
            yield f"{location}/{name} may be missing"
        yield from self._members(location, old, new, depth, self.output_changes)

    def _members(self, location: str, old: Schema, new: Schema, depth: int, compare: Any) -> Iterator[str]:
        members = new.get("properties", {})
        for name, schema in old.get("properties", {}).items():
            if name in members:
                yield from compare(f"{location}/{name}", schema, members[name], depth + 1)
            elif "properties" in new:
                yield f"{location}/{name} is gone"
        if "items" in old and "items" in new:
            yield from compare(f"{location}/*", old["items"], new["items"], depth + 1)

    @staticmethod
    def _resolved(schema: Schema, document: Schema) -> Schema:
        while "$ref" in schema:
            found: Any = document
            for name in schema["$ref"].removeprefix("#/").split("/"):
                found = found[name.replace("~1", "/").replace("~0", "~")]
            schema = found
        return schema


def _narrower(old: Schema, new: Schema) -> Iterator[str]:
    """Yield the limits of a value that have become stricter. The limits of its members are not compared here."""
    yield from (f"{name} has risen" for name in _LOWER_BOUNDS if new.get(name, 0) > old.get(name, 0))
    yield from (f"{name} has fallen" for name in _UPPER_BOUNDS if new.get(name, inf) < old.get(name, inf))
    yield from (f"{name} is {new[name]!r} now" for name in _EXACT if name in new and new[name] != old.get(name))
    if "enum" in new and (gone := set(map(str, old.get("enum", ["anything"]))) - set(map(str, new["enum"]))):
        yield f"it no longer takes {sorted(gone)}"
    if not _types(old) <= _types(new):
        yield f"its types are {sorted(_types(new))} now, and were {sorted(_types(old))}"


def _forms(schema: Schema) -> list[Schema]:
    forms: list[Schema] = schema.get("anyOf", [schema])
    return forms


def _types(schema: Schema) -> set[str]:
    kinds = schema.get("type", _EVERY_TYPE)
    return {kinds} if isinstance(kinds, str) else set(kinds)


_EVERY_TYPE = ["string", "integer", "number", "boolean", "object", "array", "null"]
