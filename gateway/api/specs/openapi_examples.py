"""Adds examples to the OpenAPI document, from `openapi_examples.yaml`.

A request's example is written by hand, because only a person knows which of its many optional members belong together.
A response's is put together from its schema and a table of values, so that it follows when a field is added.
"""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any, Final

import yaml

from gateway.i18n import API_CATALOGUES
from gateway.rpc.calls import InternalError
from gateway.web import problems
from onehall.contracts.errors import NotFound, ServiceUnavailable

Json = dict[str, Any]

_JSON: Final = "application/json"
_TYPES: Final = {"string": str, "integer": int, "number": int, "boolean": bool, "array": list, "object": dict}
_ERRORS: Final = {"4XX": NotFound, "500": InternalError, "503": ServiceUnavailable}
_MISSING: Final = object()


def add_examples(document: Json) -> None:
    written = yaml.safe_load(Path(__file__).with_suffix(".yaml").read_text("utf-8"))
    schemas = document["components"]["schemas"]
    for schema in schemas.values():
        for example in schema.get("examples", ()):
            _restore_nulls(example, schema, schemas)
    sampler = _Sampler(schemas, written["values"], written["formats"])
    document["components"]["examples"] = {status: _describe_error(error) for status, error in _ERRORS.items()}
    for operations in document["paths"].values():
        for operation in operations.values():
            _add_to_request(operation, sampler, written["requests"])
            _add_to_responses(operation, sampler)


def _add_to_request(operation: Json, sampler: _Sampler, requests: Json) -> None:
    name = operation["operationId"]
    for parameter in operation.get("parameters", ()):
        if parameter.get("required"):
            parameter["example"] = sampler.sample(parameter["schema"], name, parameter["name"])
    if body := operation.get("requestBody", {}).get("content", {}).get(_JSON):
        body["example"] = requests.get(name) or sampler.sample(body["schema"])


def _add_to_responses(operation: Json, sampler: _Sampler) -> None:
    for status, response in operation["responses"].items():
        for content_type, content in response.get("content", {}).items():
            if status in _ERRORS:
                content["examples"] = {"problem": {"$ref": f"#/components/examples/{status}"}}
            elif content_type == _JSON:
                content["example"] = sampler.sample(content["schema"])


def _restore_nulls(example: Any, schema: Json, schemas: Json) -> None:
    """FastAPI drops every null from the document, also the required members of a model's own example."""
    if not isinstance(example, dict):
        return
    for field in schema.get("required", ()):
        member = schema["properties"][field]
        reference = member.get("anyOf", [member])[0].get("$ref")
        value = example.setdefault(field, None)
        if reference:
            _restore_nulls(value, schemas[reference.rpartition("/")[2]], schemas)


def _describe_error(error: type[Exception]) -> Json:
    response = problems.respond(problems.PROBLEM_OF_ERROR[error], API_CATALOGUES["en"])
    return {"value": json.loads(bytes(response.body))}


class _Sampler:
    def __init__(self, schemas: Json, values: Json, formats: Json) -> None:
        self._schemas = schemas
        self._values = values
        self._formats = formats

    def sample(self, schema: Json, owner: str = "", field: str = "") -> Any:
        """Return a value for a schema, which is that of `field` in the model or the operation `owner`."""
        own = self._values.get(f"{owner}.{field}", _MISSING)
        if own is not _MISSING:
            return own
        if choices := schema.get("anyOf") or schema.get("oneOf"):
            return None if {"type": "null"} in choices else self.sample(choices[0], owner, field)
        if "$ref" in schema:
            model = schema["$ref"].rpartition("/")[2]
            return self.sample(self._schemas[model], model, field)
        if schema.get("examples"):
            return schema["examples"][0]
        if "properties" in schema:
            return self._sample_object(schema, owner)
        return self._sample_value(schema, field)

    def _sample_object(self, schema: Json, model: str) -> Json:
        return {
            field: self.sample(member, model, field)
            for field, member in schema["properties"].items()
            if field in schema.get("required", ()) or f"{model}.{field}" in self._values
        }

    def _sample_value(self, schema: Json, field: str) -> Any:
        known, kind = self._values.get(field), schema.get("type", "object")
        if choices := schema.get("enum"):
            return known if known in choices else choices[0]
        if "const" in schema:
            return schema["const"]
        if kind == "array" and "$ref" in schema.get("items", {}):
            return [self.sample(schema["items"])]
        if schema.get("format") in self._formats:
            return self._formats[schema["format"]]
        if isinstance(known, _TYPES[kind]):
            return known
        if kind in ("integer", "number"):
            return int(schema.get("minimum", 1)) or 1
        return field if kind == "string" else _TYPES[kind]()
