"""`python -m deploy.check.department_operations` generates `onehall/departments/api.py`, the API client for
departments.

The generated module has a method for each operation, and a type for each JSON object that is sent or received. Both are
made from the OpenAPI description (`/api/openapi.json`).
"""

from __future__ import annotations

import inspect
import subprocess
import sys
import textwrap
from collections.abc import Iterator
from keyword import iskeyword
from pathlib import Path
from typing import Any, Final

from fastapi import FastAPI

from gateway.api import PREFIX
from gateway.api.schemas import MAX_LIMIT
from gateway.api.specs import openapi
from gateway.server.app import ROUTE_INDEX

MODULE: Final = Path("onehall", "departments", "api.py")
COMMAND: Final = "python -m deploy.check.department_operations"

TAGS: Final = frozenset({"subscriptions", "webhooks", "external cases"})
"""OpenAPI tags. The client gets a method for every operation with one of these tags."""

OTHERS: Final = frozenset(
    {
        *("list_items", "get_item"),
        *("submit_case", "list_cases", "get_case", "get_history", "act_on_case"),
        *("list_case_notes", "add_case_note", "add_reference", "revoke_result"),
        *(
            "list_case_documents",
            "add_to_case",
            "read_document",
            "print_case_form",
            "get_result",
            "get_result_draft",
            "download_result",
            "download_sealed_result",
        ),
        *("upload_result_file", "remove_result_file", "download_result_file"),
        *("list_case_questions", "ask_applicant", "answer_case_question"),
        *("list_step_records", "save_step_record", "upload_step_file", "list_answer_changes"),
        *("list_evidence", "list_requests", "get_request", "answer"),
    }
)

NAMES: Final = {
    "add_to_case": "add_document",
    "answer": "answer_evidence_request",
    "get_request": "get_evidence_request",
    "list_requests": "list_evidence_requests",
}
"""Maps operations to clearer names for their methods.

The operations' own names are clear only within the module of the API where they are defined.
"""

_HEAD: Final = f'''"""The API's operations for departments' clients, and the types of their requests and responses.

`{COMMAND}` writes this module from the API's description.
"""

# mypy: disable-error-code="no-any-return"
# ruff: noqa: A002  parameters have the names that they have in the description

from collections.abc import Iterator
from typing import Any, Literal, NotRequired, TypedDict
from urllib.parse import quote
from uuid import uuid4

from onehall.departments.calling import Caller
'''

_CLASS: Final = '''

def _part(value: object) -> str:
    return quote(str(value), safe="")


class Api(Caller):
    """The API, with a method for each operation. `Caller` says how calls are made, and what they raise.

    A list is read while it is iterated over. So it raises there, and not where it was asked for.
    """
'''

_FORM: Final = "multipart/form-data"
_JSON: Final = "application/json"
_SIMPLE: Final = {"string": "str", "integer": "int", "number": "float", "boolean": "bool", "null": "None"}


class Types:
    """Collects the types that the generated module needs. Each type comes after the types that it uses."""

    def __init__(self, schemas: dict[str, Any]) -> None:
        self._schemas = schemas
        self.definitions: dict[str, str] = {}

    def of(self, schema: dict[str, Any]) -> str:
        if "$ref" in schema:
            name = _name_in(schema)
            if name not in self.definitions:
                self.definitions[name] = self._defined(name, self._schemas[name])
            return name
        if "anyOf" in schema:
            return " | ".join(dict.fromkeys(map(self.of, schema["anyOf"])))
        if "enum" in schema or "const" in schema:
            return f"Literal[{', '.join(map(repr, schema.get('enum') or [schema['const']]))}]"
        if schema.get("type") == "array":
            return f"list[{self.of(schema['items'])}]"
        if schema.get("type") == "object":
            values = schema.get("additionalProperties")
            return f"dict[str, {self.of(values) if isinstance(values, dict) else 'Any'}]"
        return _SIMPLE.get(schema.get("type", ""), "Any")

    def entry_of(self, schema: dict[str, Any]) -> dict[str, Any] | None:
        """If `schema` describes one page of a list, return the schema of the list's entries, otherwise None."""
        members = self._schemas[_name_in(schema)]["properties"] if "$ref" in schema else {}
        return dict(members["items"]["items"]) if {"items", "next"} <= members.keys() else None

    def _defined(self, name: str, schema: dict[str, Any]) -> str:
        if "properties" not in schema:
            return f"{name} = {self.of(schema)}\n{_docstring(schema)}"
        required = schema.get("required", ())
        types = {member: self.of(each) for member, each in schema["properties"].items()}
        members = {member: each if member in required else f"NotRequired[{each}]" for member, each in types.items()}
        if any(iskeyword(each) or not each.isidentifier() for each in members):
            pairs = ", ".join(f"{member!r}: {each}" for member, each in members.items())
            return f"{name} = TypedDict({name!r}, {{{pairs}}})\n{_docstring(schema)}"
        lines = "".join(
            f"{member}: {each}\n{_docstring(schema['properties'][member])}" for member, each in members.items()
        )
        return f"class {name}(TypedDict):\n{_indented(_docstring(schema))}{_indented(lines)}"


def _name_in(schema: dict[str, Any]) -> str:
    return str(schema["$ref"]).rpartition("/")[2]


def _docstring(described: dict[str, Any]) -> str:
    """Return the description of an operation or a type as a docstring, or an empty text if there is none."""
    paragraphs = inspect.cleandoc(described.get("description", "")).replace("\\", "\\\\").split("\n\n")
    filled = "\n\n".join(textwrap.fill(each, 106, break_on_hyphens=False) for each in paragraphs)
    return f'"""{filled}"""\n' if filled else ""


def _indented(text: str) -> str:
    return textwrap.indent(text, "    ")


class Method:
    """One operation of the API. As text, it is the source code of a method of `Api`."""

    def __init__(self, types: Types, path: str, verb: str, operation: dict[str, Any]) -> None:
        self._type_of = types.of
        self._path = path.removeprefix(PREFIX)
        self._verb = verb.upper()
        self._operation = operation
        self._request_content = operation.get("requestBody", {}).get("content", {})
        [response] = [each for status, each in operation["responses"].items() if status.startswith("2")]
        self._response_content = response.get("content")
        self._entry = types.entry_of(self._schema_of(self._response_content)) if self._verb == "GET" else None

    def __str__(self) -> str:
        name = self._operation["operationId"]
        head = f"def {NAMES.get(name, name)}({', '.join(self._signature())}) -> {self._return_type()}:\n"
        return _indented(head + _indented(f"{_docstring(self._operation)}return self.{self._call()}\n"))

    def _signature(self) -> Iterator[str]:
        yield "self"
        for each in self._parameters("path"):
            yield f"{each['name']}: {self._type_of(each['schema'])}"
        if _FORM in self._request_content:
            yield "name: str, content: bytes"
        elif self._request_content:
            yield f"body: {self._type_of(self._schema_of(self._request_content))}"
        parameters = (*self._parameters("query"), *self._parameters("header"), *self._fields())
        named = [each for each in parameters if each["name"] != "limit"]
        if named:
            yield "*"
        for each in named:
            types = dict.fromkeys([*self._type_of(each["schema"]).split(" | "), "None"])
            yield f"{_argument(each['name'])}: {' | '.join(types)} = None"

    def _return_type(self) -> str:
        if self._entry:
            return f"Iterator[{self._type_of(self._entry)}]"
        if not self._response_content:
            return "None"
        return self._type_of(self._schema_of(self._response_content)) if _JSON in self._response_content else "bytes"

    def _call(self) -> str:
        path = self._path
        for each in self._parameters("path"):
            path = path.replace(f"{{{each['name']}}}", f"{{_part({each['name']})}}")
        arguments = [f"{'f' if '{' in path else ''}{path!r}"]
        if self._request_content:
            arguments.append("name, content" if _FORM in self._request_content else "body")
        given = {"query": self._parameters("query"), "headers": self._parameters("header"), "fields": self._fields()}
        for keyword, parameters in given.items():
            if pairs := [f"{each['name']!r}: {self._value(each['name'])}" for each in parameters]:
                arguments.append(f"{keyword}={{{', '.join(pairs)}}}")
        if self._entry:
            return f"pages({', '.join(arguments)})"
        if _FORM in self._request_content:
            return f"upload({', '.join(arguments)})"
        if self._return_type() == "bytes":
            return f"download({', '.join(arguments)})"
        return f"request({self._verb!r}, {', '.join(arguments)})"

    def _parameters(self, location: str) -> list[dict[str, Any]]:
        """Return the operation's parameters in one location, such as `query`.

        The cursor is left out, because the client gets the next pages by itself.
        """
        found = self._operation.get("parameters", ())
        return [each for each in found if each["in"] == location and each["name"] != "cursor"]

    def _fields(self) -> list[dict[str, Any]]:
        """Return the fields of a form besides its file, and besides those that can also be sent in the URL."""
        fields = self._request_content.get(_FORM, {}).get("schema", {}).get("properties", {})
        known = {"file", *(each["name"] for each in self._parameters("query"))}
        return [{"name": name, "schema": schema} for name, schema in fields.items() if name not in known]

    def _value(self, name: str) -> str:
        if name == "limit":
            return str(MAX_LIMIT)
        if name == "idempotency-key":
            # with a key, the request can be retried
            return f"{_argument(name)} or str(uuid4())"
        return _argument(name)

    @staticmethod
    def _schema_of(content: dict[str, Any] | None) -> dict[str, Any]:
        return dict((content or {}).get(_JSON, {}).get("schema", {}))


def _argument(name: str) -> str:
    return f"{name}_" if iskeyword(name) else name.replace("-", "_")


def module() -> str:
    # the API's description contains the platform's URL, so there has to be one
    description = openapi.describe(FastAPI(), ROUTE_INDEX, "https://hall.example")
    types = Types(description["components"]["schemas"])
    methods = [
        str(Method(types, path, verb, operation))
        for path, operations in description["paths"].items()
        for verb, operation in operations.items()
        if operation["operationId"] in OTHERS or TAGS & set(operation["tags"])
    ]
    text = "\n".join([_HEAD, *types.definitions.values(), _CLASS, *methods])
    command = [sys.executable, "-m", "ruff", "format", "--stdin-filename", str(MODULE), "-"]
    return str(subprocess.run(command, input=text, capture_output=True, text=True, check=True).stdout)


def find_errors(root: Path) -> Iterator[str]:
    if (root / MODULE).read_text() != module():
        yield f"the operations are not those of the API's description: run `{COMMAND}`"


if __name__ == "__main__":
    MODULE.write_text(module())
