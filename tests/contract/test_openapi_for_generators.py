"""The OpenAPI document avoids what makes generators of clients leave out a response. The long test
`tests/e2e/api/test_generated_clients.py` runs the generators themselves."""

from __future__ import annotations

import re

import pytest

from tests.support.gateway.api import make_described_gateway
from tests.support.gateway.fakes import FakeRpc
from tests.support.repository import ROOT

GUIDE = ROOT / "docs/integrate/events-python.md"
UNDERSTOOD = {"application/json", "application/problem+json", "application/octet-stream", "text/csv"}


@pytest.fixture(scope="module")
def openapi():
    return make_described_gateway(FakeRpc()).get("/api/openapi.json").json()


def find_enums(node):
    if isinstance(node, dict):
        if isinstance(node.get("enum"), list):
            yield node["enum"]
        node = list(node.values())
    if isinstance(node, list):
        for child in node:
            yield from find_enums(child)


def test_the_values_of_an_enum_have_one_type(openapi):
    enums = list(find_enums(openapi))
    assert enums
    assert [values for values in enums if len({type(value) for value in values if value is not None}) > 1] == []


def test_the_guides_settings_make_every_response_readable(openapi):
    overridden = re.findall(r'^  "?([\w*/+-]+)"?: application/octet-stream$', GUIDE.read_text(), re.MULTILINE)
    readable = UNDERSTOOD | set(overridden)
    unreadable = [
        path
        for path, operations in openapi["paths"].items()
        for operation in operations.values()
        for response in operation["responses"].values()
        if "content" in response and readable.isdisjoint(response["content"])
    ]
    assert unreadable == []
