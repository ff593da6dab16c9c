"""Checks that the API's responses conform to its OpenAPI document."""

from __future__ import annotations

import re
from datetime import datetime
from functools import cached_property
from typing import Any

import httpx2
from jsonschema import Draft202012Validator, FormatChecker
from jsonschema.exceptions import best_match

Operation = tuple[str, str]
"""An operation of the API: its method, and its path as the description writes it."""

FORMATS = FormatChecker(("date", "uuid"))


@FORMATS.checks("date-time", raises=ValueError)
def is_time(value: object) -> bool:
    return not isinstance(value, str) or datetime.fromisoformat(value).tzinfo is not None


class Description:
    """The API's description (`document`), with which responses are compared. `answered` are the operations that have
    given a successful response so far."""

    def __init__(self, document: dict[str, Any]) -> None:
        self._document = _closed(document)
        self.answered: set[Operation] = set()

    @cached_property
    def operations(self) -> dict[Operation, dict[str, Any]]:
        paths = self._document["paths"].items()
        return {(method.upper(), path): each for path, methods in paths for method, each in methods.items()}

    def giving_json(self, tags: set[str]) -> set[Operation]:
        """Return the operations that have one of these tags and return JSON."""
        return {
            operation
            for operation, each in self.operations.items()
            if tags & set(each["tags"])
            if any(
                "application/json" in response_spec.get("content", {}) for response_spec in each["responses"].values()
            )
        }

    def require_described(self, response: httpx2.Response) -> None:
        """Check a response. Raise `AssertionError` for a status, a type of content or a member that the description
        does not know."""
        operation = self._operation_of(response.request)
        responses, status = self.operations[operation]["responses"], response.status_code
        described = responses.get(str(status)) or responses[f"{status // 100}XX"]
        if "content" in described:
            kind = response.headers["content-type"].partition(";")[0]
            self._require_valid(operation, response, described["content"][kind]["schema"])
        if response.is_success:
            self.answered.add(operation)

    def _operation_of(self, request: httpx2.Request) -> Operation:
        """Return the operation of the description that a request belongs to. If several fit its path, return the one
        with the fewest parameters. So `/cases/search` is not taken for `/cases/{number}`."""
        found = [
            (method, path)
            for method, path in self.operations
            if method == request.method and re.fullmatch(re.sub(r"{\w+}", "[^/]+", path), request.url.path)
        ]
        return min(found, key=lambda each: each[1].count("{"))

    def _require_valid(self, operation: Operation, response: httpx2.Response, schema: dict[str, Any]) -> None:
        whole = {**schema, "components": self._document["components"]}
        error = best_match(Draft202012Validator(whole, format_checker=FORMATS).iter_errors(response.json()))
        assert error is None, f"{' '.join(operation)} {response.status_code}, {error.json_path}: {error.message}"


def _closed(part: Any) -> Any:
    """Return a schema that refuses members of objects that are not described. Objects for which the schema itself
    allows other members keep them."""
    if isinstance(part, list):
        return [_closed(each) for each in part]
    if not isinstance(part, dict):
        return part
    closed = {name: _closed(each) for name, each in part.items()}
    is_shape = part.get("type") == "object" and "properties" in part
    return {"additionalProperties": False} | closed if is_shape else closed
