"""The pages for developers, and the examples and tasks of the API's reference."""

from __future__ import annotations

import json
import re
from html import unescape

import pytest
from jsonschema import Draft202012Validator, FormatChecker

from gateway.i18n import CATALOGUES
from gateway.pages.developers.api_tasks import TASKS, find_tasks, group_by_task
from gateway.pages.developers.demo_tokens import PROGRAMS
from gateway.pages.developers.markup import highlight, mark_code
from gateway.server.app import ROUTE_INDEX
from onehall.contracts.event_catalogue import EVENT_TYPES
from services.identity import demo
from tests.support.gateway.api import describe
from tests.support.gateway.fakes import FakeRpc, make_gateway_client

PRODUCTION = {"environment": "production", "base_url": "https://hall.example", "web_client_secret": "own"}
PAGES = ("/developers", "/developers/api", "/developers/events")


def list_operations(document):
    return [
        (method, path, operation) for path, found in document["paths"].items() for method, operation in found.items()
    ]


def read_text(html):
    return unescape(re.sub("<[^>]+>", "", html))


@pytest.mark.parametrize("language", CATALOGUES)
@pytest.mark.parametrize("path", PAGES)
def test_the_pages_are_public_and_make_no_rpc(path, language):
    rpc = FakeRpc()
    response = make_gateway_client(rpc).get(f"{path}?lang={language}")
    assert (response.status_code, rpc.calls) == (200, [])


@pytest.mark.parametrize("path", ["/api/v1/", "/api/v1", "/api/"])
def test_the_root_of_the_api_leads_a_browser_to_the_page_and_stays_an_error_for_clients(path):
    gateway = make_gateway_client(FakeRpc())
    assert gateway.get(path, headers={"Accept": "text/html"}).headers["location"] == "/developers/api"
    assert gateway.get(path, headers={"Accept": "*/*"}).json()["status"] == 404


def test_the_examples_of_a_real_platform_have_its_urls_and_nothing_of_the_demo():
    gateway = make_gateway_client(FakeRpc(), **PRODUCTION, departments_broker_url="amqps://broker.hall.example:5671")
    text = read_text(gateway.get("/developers").text)
    assert '"https://hall.example/oauth/token"' in text
    assert "amqps://broker.hall.example:5671" in text
    assert demo.CLIENT_SECRET not in text


def test_only_the_reference_of_the_api_allows_inline_styles():
    gateway = make_gateway_client(FakeRpc())
    policies = {path: gateway.get(path).headers["content-security-policy"] for path in PAGES}
    usual = gateway.get("/help").headers["content-security-policy"]
    inline = usual.replace("style-src 'self'", "style-src 'self' 'unsafe-inline'")
    assert policies == {"/developers": usual, "/developers/api": inline, "/developers/events": usual}


def test_the_library_is_sent_as_it_was_compressed_and_may_be_cached():
    gateway = make_gateway_client(FakeRpc())
    [url] = re.findall(r'src="([^"]*scalar[^"]*)"', gateway.get("/developers/api").text)
    response = gateway.get(url, headers={"Accept-Encoding": "gzip"})
    assert "window.Scalar=" in response.text
    assert response.headers["content-type"].startswith("text/javascript")
    assert "immutable" in response.headers["cache-control"]
    assert int(response.headers["content-length"]) < len(response.content) / 3


@pytest.mark.parametrize(("switch", "settings"), [("off", {}), ("on", PRODUCTION)], ids=["demo off", "production"])
@pytest.mark.parametrize("name", ["operator", "dept-civil-affairs"])
def test_only_the_demo_offers_roles_and_gives_tokens(monkeypatch, switch, settings, name):
    monkeypatch.setenv("ONEHALL_DEMO", switch)
    rpc = FakeRpc()
    gateway = make_gateway_client(rpc, **settings)
    assert 'id="roles"' not in gateway.get("/developers/api").text
    assert gateway.post("/developers/api/token", data={"demo": name}).status_code == 404
    assert rpc.calls == []


@pytest.mark.parametrize("name", ["mayor", "notify", "web", ""])
def test_the_demo_gives_no_token_for_a_name_that_it_does_not_offer(name):
    rpc = FakeRpc()
    assert make_gateway_client(rpc).post("/developers/api/token", data={"demo": name}).status_code == 404
    assert rpc.calls == []


def test_a_press_skips_no_second_factor():
    pending = {"pending": "p", "max_age": 60}
    rpc = FakeRpc({"identity.sign_in": pending, "identity.answer_authorization": {"page": "login"}})
    assert make_gateway_client(rpc).post("/developers/api/token", data={"demo": "operator"}).status_code == 401
    assert rpc.of("identity.answer_protocol") == []


def test_the_offered_programs_are_clients_of_the_demo_with_all_their_scopes():
    seeded = {client.id: set(client.scopes) for client in demo.clients("http://127.0.0.1", "hash")}
    assert {name: set(scope.split()) for name, scope in PROGRAMS.items()}.items() <= seeded.items()


def test_the_reference_of_events_has_each_type_with_its_example_and_audience():
    html = make_gateway_client(FakeRpc()).get("/developers/events?lang=en").text
    sections = dict(re.findall(r'<section class="oh-dev-pair" id="([^"]+)">(.*?)</section>', html, re.DOTALL))
    assert list(sections) == list(EVENT_TYPES)
    for name, section in sections.items():
        assert json.loads(read_text(re.search("<pre.*</pre>", section, re.DOTALL)[0]))["type"] == name
    assert "partners never get it" in sections["case.rated"]
    assert "No: name it" in sections["question.asked"]
    assert "No: name it" not in sections["case.closed"]


def test_texts_and_examples_stay_text():
    assert mark_code("<b> `<i>`") == "&lt;b&gt; <code>&lt;i&gt;</code>"
    assert read_text(highlight('<b> {"<i>": "<u>"} # <s>')) == '<b> {"<i>": "<u>"} # <s>'


@pytest.mark.slow
def test_each_operation_belongs_to_one_task_and_each_task_has_operations():
    found = {(method, path): find_tasks(method, path) for method, path, _ in list_operations(describe())}
    assert {operation: tasks for operation, tasks in found.items() if len(tasks) != 1} == {}
    assert {tasks[0] for tasks in found.values()} == set(TASKS)


@pytest.mark.slow
@pytest.mark.parametrize("language", CATALOGUES)
def test_grouping_by_task_leaves_the_tags_from_which_clients_are_generated(language):
    grouped = group_by_task(describe(), CATALOGUES[language])
    assert grouped["paths"]["/api/v1/cases"]["post"]["tags"] == ["file"]
    assert describe()["paths"]["/api/v1/cases"]["post"]["tags"] == ["cases"]


@pytest.mark.slow
def test_every_json_body_and_required_parameter_has_an_example_that_fits_its_schema():
    document, errors = describe(), []
    for _, _, operation in list_operations(document):
        bodies = (operation.get("requestBody", {}), *operation["responses"].values())
        described = [parameter for parameter in operation.get("parameters", ()) if parameter.get("required")]
        described += [found for body in bodies for kind, found in body.get("content", {}).items() if "json" in kind]
        for found in described:
            if "examples" in found:
                status = found["examples"]["problem"]["$ref"].rpartition("/")[2]
                example = document["components"]["examples"][status]["value"]
            else:
                example = found["example"]
            schema = found["schema"] | {"components": document["components"]}
            validator = Draft202012Validator(schema, format_checker=FormatChecker())
            errors += [(operation["operationId"], error.message) for error in validator.iter_errors(example)]
    assert errors == [], "\n".join(map(str, errors))


@pytest.mark.slow
def test_the_routes_accept_the_examples_of_their_requests():
    """Their models check more than a schema can say, such as a check digit, or members that exclude each other."""
    errors = {}
    for route in ROUTE_INDEX.routes:
        if route.path.startswith("/api/v1/") and route.body_field is not None:
            [method] = route.methods
            body = describe()["paths"][route.path_format][method.lower()]["requestBody"]
            errors[route.name] = route.body_field.validate(body["content"]["application/json"]["example"])[1]
    assert len(errors) > 50
    assert {name: found for name, found in errors.items() if found} == {}
