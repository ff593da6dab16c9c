"""Backward compatibility: a client written against a released version still works: everything that this version offered
still exists, and nothing has become stricter.

`released` has a folder with the descriptions of each release. Events and names of 0.2 are in those of 0.3.
"""

from __future__ import annotations

import copy
import json
import re

import pytest

from cli.__main__ import onehall
from gateway.api.authentication import SCOPES
from onehall.contracts.asyncapi import document as asyncapi
from onehall.contracts.release import VERSION
from onehall.departments.__main__ import main as subscribe
from onehall.departments.answering import main as answer
from onehall.departments.dead import main as dead
from onehall.departments.register.__main__ import main as register
from onehall.departments.triggering import main as trigger
from tests.contract import public_interface
from tests.contract.breaking_changes import Comparison
from tests.support.gateway.api import make_described_gateway
from tests.support.gateway.fakes import FakeRpc, bearer, make_gateway_client
from tests.support.repository import ROOT, find_files

RELEASED = ROOT / "tests/contract/released"
COMMANDS = (
    (onehall, "onehall"),
    (subscribe, "onehall-subscribe"),
    (dead, "onehall-dead"),
    (trigger, "onehall-trigger"),
    (answer, "onehall-answer"),
    (register, "onehall-register"),
)
BOUNDS = {"ge": "minimum", "le": "maximum"}
"""The names of limits in the descriptions of the first release, with the names that the same limits have now."""

STILL_NULL = "GET /api/v1/verify/{code} 200/end_reason: it gives {'type': 'string'}"
"""A difference that breaks no client. Before 0.4 the member was described as null and nothing else, which the
usual generators of clients cannot read. The value in the response is still null."""
ONE_TICKET_PATTERN = "PUT /api/v1/halls/{hall}/tickets/{key} body/number: pattern is '^[A-Z]{0,3}[0-9]{1,5}$' now"
"""Nor does this one: the pattern still matches what its dropped alternative, `^[A-Z][0-9]{3}$`, did."""
DESCRIBED_AS_NULL = ("0.1/openapi", "0.2/openapi", "0.3/openapi")
REMOVED_NAMES = {
    "departments.sample": {"ALL_WARNINGS", "APPROVALS"},
    "contracts.errors": {"PauseNotAvailable"},
    # two type variables
    "departments.subscriber": {"ResultT"},
    "contracts.fuzzy_lookup": {"Named"},
    # it only imported this name from `actors`, which still has it
    "contracts.record_access": {"PAGE_CLIENTS"},
    "contracts.release": {"GATED_SERVICES", "PREVIOUS", "release_of"},
}
"""The deliberate breaks, which the changelog names. The sample no longer has to ask for an approval's warnings, and no
feature waits for the end of an upgrade."""
REMOVED_PACKAGE = "contracts.responses"
"""Another deliberate break. It repeated the types of `onehall.departments.api`, in the shape of our own RPCs."""


def list_released(description):
    """Return the names of a description in all releases, such as `0.1/openapi`."""
    return sorted(f"{file.parent.name}/{file.stem}" for file in find_files(RELEASED, f"{description}.json"))


def released(name):
    def named(members):
        return {BOUNDS.get(name, name): value for name, value in members}

    return json.loads((RELEASED / f"{name}.json").read_text(), object_pairs_hook=named)


@pytest.fixture(scope="module")
def openapi():
    return make_described_gateway(FakeRpc()).get("/api/openapi.json").json()


@pytest.mark.parametrize("release", list_released("openapi"))
def test_the_api_has_no_breaking_change(openapi, release):
    before = released(release)
    expected = []
    if release in DESCRIBED_AS_NULL:
        expected.append(STILL_NULL)
    if "/api/v1/halls/{hall}/tickets/{key}" in before["paths"]:
        expected.append(ONE_TICKET_PATTERN)
    assert list(Comparison(before, openapi).operations()) == expected


@pytest.mark.parametrize("release", list_released("openapi"))
def test_generated_clients_keep_their_classes_and_functions(openapi, release):
    before = released(release)
    assert before["components"]["schemas"].keys() <= openapi["components"]["schemas"].keys()
    for path, operations in before["paths"].items():
        for method, operation in operations.items():
            assert openapi["paths"][path][method]["operationId"] == operation["operationId"]


def test_the_gateway_does_not_enforce_newly_declared_string_formats(openapi):
    """Clients of the first release may send a day as `2026年1月5日`, although the description now names a format. The
    gateway must accept this. The service that reads the text reports errors in it."""
    client, headers = make_gateway_client(FakeRpc()), bearer(scope=" ".join(SCOPES))
    always = set(declared_formats(released("0.2/openapi")))
    declared = set(declared_formats(openapi)) - always
    assert declared > {("post", "/api/v1/mandates", "until"), ("get", "/api/v1/cases", "from")}
    for method, path, name in sorted(declared):
        url = re.sub(r"{\w+}", "x", path)
        members = {} if f"{{{name}}}" in path else {name: "x"}
        sent = {"params": members} if method == "get" else {"json": members}
        response = client.request(method, url, headers=headers, **sent)
        errors = response.json().get("errors", ()) if response.status_code == 422 else ()
        named = {error.get("parameter") or error["pointer"].removeprefix("/") for error in errors}
        assert name not in named, (method, path, name)


def declared_formats(document):
    """Yield the strings for which the OpenAPI document names a `format`. Each is a tuple: method, path, and name of the
    parameter or member."""
    for path, operations in document["paths"].items():
        for method, operation in operations.items():
            sent = {each["name"]: each["schema"] for each in operation.get("parameters", ())}
            body = operation.get("requestBody", {}).get("content", {}).get("application/json", {}).get("schema", {})
            shape = document["components"]["schemas"].get(body.get("$ref", "").rpartition("/")[2], {})
            for name, schema in (sent | shape.get("properties", {})).items():
                if any("format" in form for form in (schema, *schema.get("anyOf", ()))):
                    yield method, path, name


@pytest.mark.parametrize(
    ("place", "change", "fault"),
    [
        (("parameters", 0), {"required": True}, "demands"),
        (("parameters", 0), {"name": "another"}, "no longer takes"),
        (("responses",), {"200": {}}, "no longer answers with"),
    ],
)
def test_a_breaking_change_is_detected(openapi, place, change, fault):
    changed = copy.deepcopy(openapi)
    found = changed["paths"]["/api/v1/items"]["get"]
    for key in place:
        found = found[key]
    found.update(change)
    assert any(fault in each for each in Comparison(released("0.1/openapi"), changed).operations())


@pytest.mark.parametrize("release", list_released("asyncapi"))
def test_events_have_no_breaking_change(release):
    old, new = released(release), asyncapi(VERSION, "https://hall.example")
    schemas = Comparison(old, new)
    assert old["channels"].keys() <= new["channels"].keys()
    for name, message in old["components"]["messages"].items():
        payload = new["components"]["messages"][name]["payload"]
        assert list(schemas.output_changes(name, message["payload"], payload)) == []


NEWLY_REQUIRED = {"onehall backup": {"--keys"}}
"""Options without which a command was unsafe. The changelog names each as an upgrade step."""
REMOVED_COMMANDS = {"onehall upgrade finish"}
"""A deliberate break, which the changelog names: `onehall upgrade` does all of an upgrade."""


@pytest.mark.parametrize("release", list_released("offered"))
def test_commands_accept_their_released_options(release):
    now = {}
    for command, name in COMMANDS:
        now.update(public_interface.commands(command, name))
    for name, parameters in released(release)["commands"].items():
        if name in REMOVED_COMMANDS:
            continue
        for parameter, facts in parameters.items():
            assert parameter in now[name], f"{name} {parameter}"
            assert set(facts) - {"is required"} <= set(now[name][parameter]), f"{name} {parameter}"
        demanded = {parameter for parameter, facts in now[name].items() if "is required" in facts}
        demanded -= NEWLY_REQUIRED.get(name, set())
        assert demanded <= {parameter for parameter, facts in parameters.items() if "is required" in facts}, name


@pytest.mark.parametrize("release", list_released("offered"))
def test_packages_keep_their_released_public_names(release):
    """They are imported with `onehall.` in front. The top-level aliases are a deliberate break: they shadowed
    departments' own packages."""
    now = dict(public_interface.names("contracts")) | dict(public_interface.names("departments"))
    gone = {module: set(names) - set(now.get(module, ())) for module, names in released(release)["names"].items()}
    unplanned = {module: names - REMOVED_NAMES.get(module, set()) for module, names in gone.items()}
    broken = {module: names for module, names in unplanned.items() if names}
    assert {module: names for module, names in broken.items() if not module.startswith(f"{REMOVED_PACKAGE}.")} == {}
