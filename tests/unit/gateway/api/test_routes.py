"""The API: which RPCs its routes make, and who may call them."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from typing import Any

import pytest
from jsonschema import Draft202012Validator
from jsonschema_specifications import REGISTRY
from openapi_spec_validator import validate

from gateway.rpc.catalogue_cache import TTL_SECONDS, Items
from tests.support.gateway.api import EVERY_SCOPE, FILING, api_operations, describe, sample_url
from tests.support.gateway.fakes import CASE, ITEM, FakeRpc, bearer, make_gateway_client
from tests.support.repository import ROOT

PUBLIC = {
    ("GET", "/api/v1/bulletins"),
    ("GET", "/api/v1/bulletins/{bulletin}"),
    ("GET", "/api/v1/lists/{code}"),
    ("GET", "/api/v1/halls"),
    ("GET", "/api/v1/halls/{hall}"),
    ("GET", "/api/v1/halls/{hall}/board"),
    ("GET", "/api/v1/halls/{hall}/lines"),
    ("GET", "/api/v1/items"),
    ("GET", "/api/v1/items/{code}"),
    ("GET", "/api/v1/enquiries/types"),
    ("GET", "/api/v1/progress/{number}"),
    ("GET", "/api/v1/statistics/ratings"),
    ("GET", "/api/v1/places/{place}"),
    ("GET", "/api/v1/verify/{code}"),
}
"""The routes of the API that need no token. All others do."""

RATING = {"number": "OH-1", "score": 5, "comment": None, "at": "2026-11-01T02:03:04+00:00"}
DIALECT = "https://json-schema.org/draft/2020-12/"


@pytest.mark.slow
def test_every_route_needs_a_token_unless_it_is_public() -> None:
    client = make_gateway_client(FakeRpc())
    for method, path, operation in api_operations():
        assert bool(operation.get("security")) != ((method, path) in PUBLIC), path
        if (method, path) not in PUBLIC:
            assert client.request(method, sample_url(path), json=FILING).status_code == 401, (method, path)


@pytest.mark.slow
def test_openapi_document_is_valid_and_has_only_api_routes() -> None:
    found = {(method, path) for method, path, _ in api_operations()}
    assert found >= PUBLIC
    assert all(path.startswith("/api/v1/") for _, path in found)
    validate(describe())
    schemes = describe()["components"]["securitySchemes"]
    assert schemes["bearer"]["scheme"] == "bearer"
    assert all("422" not in operation["responses"] for _, _, operation in api_operations())
    assert schemes["oauth2"]["flows"]["authorizationCode"]["tokenUrl"] == "/oauth/token"


def test_openapi_document_says_that_a_time_may_lack_its_fraction() -> None:
    assert "The fraction of a second is left out when it is 0" in describe()["info"]["description"]


def test_openapi_schemas_use_only_keywords_that_generators_know() -> None:
    vocabularies = (REGISTRY[f"{DIALECT}{part['$ref']}"].contents for part in Draft202012Validator.META_SCHEMA["allOf"])
    known = {word for vocabulary in vocabularies for word in vocabulary["properties"]}
    for location, schema in every_schema():
        assert schema, f"{location} may be anything"
        assert schema.keys() <= known, location
        # the description would show a member with a default as one that is always there, even in requests
        assert "default" not in schema or location.startswith("parameter "), location
        if re.search(r"(/|_)at$", location) and schema.get("type") == "string":
            assert schema["format"] == "date-time", location


def test_no_schema_property_is_null_only() -> None:
    """The usual generators make no client that works of a member that is null and nothing else."""
    for location, schema in every_schema():
        for name, member in schema.get("properties", {}).items():
            assert member.get("type") != "null", f"{location}/{name}"


def test_the_values_of_an_enum_have_one_type() -> None:
    """Otherwise openapi-python-client leaves out every response that contains the enum."""
    enums = [(location, schema["enum"]) for location, schema in every_schema() if "enum" in schema]
    assert enums
    for location, values in enums:
        assert len({type(value) for value in values if value is not None}) <= 1, location


def test_the_guides_generator_settings_make_every_response_readable() -> None:
    guide = (ROOT / "docs/integrate/api/clients.md").read_text()
    overridden = re.findall(r'^  "?([\w*/+-]+)"?: application/octet-stream$', guide, re.MULTILINE)
    readable = {"application/json", "application/problem+json", "application/octet-stream", "text/csv", *overridden}
    for method, path, operation in api_operations():
        for response in operation["responses"].values():
            assert "content" not in response or not readable.isdisjoint(response["content"]), f"{method} {path}"


def every_schema() -> Iterator[tuple[str, dict[str, Any]]]:
    for name, schema in describe()["components"]["schemas"].items():
        yield from schemas_in(name, schema)
    for method, path, operation in api_operations():
        for parameter in operation.get("parameters", ()):
            yield from schemas_in(f"parameter {parameter['name']} of {method} {path}", parameter["schema"])
        for part in (operation.get("requestBody", {}), *operation["responses"].values()):
            for content in part.get("content", {}).values():
                yield from schemas_in(f"{method} {path}", content.get("schema", {}))


def schemas_in(location: str, schema: dict[str, Any]) -> Iterator[tuple[str, dict[str, Any]]]:
    yield location, schema
    for name, member in schema.get("properties", {}).items():
        yield from schemas_in(f"{location}/{name}", member)
    within = (schema.get("items"), schema.get("additionalProperties"), *schema.get("anyOf", ()))
    for each in within:
        if isinstance(each, dict):
            yield from schemas_in(location, each)


def test_filing_passes_on_the_idempotency_key_and_actor() -> None:
    rpc = FakeRpc({"cases.submit_application": CASE})
    response = make_gateway_client(rpc).post(
        "/api/v1/cases", json=FILING, headers=bearer() | {"Idempotency-Key": "k-1"}
    )
    assert (response.status_code, response.json()["number"]) == (201, "OH-1")
    assert response.headers["location"] == "/api/v1/cases/OH-1"
    name, args, actor = rpc.calls[-1]
    assert (name, args) == (
        "cases.submit_application",
        ("residence-permit", {"full_name": "张三"}, "k-1", {"account": {}}),
    )
    assert actor is not None
    assert (actor.subject, actor.channel) == ("sub-1", "app")


def test_filing_without_an_idempotency_key_gets_a_generated_one() -> None:
    rpc = FakeRpc({"cases.submit_application": CASE})
    client = make_gateway_client(rpc)
    for _ in range(2):
        assert client.post("/api/v1/cases", json=FILING, headers=bearer()).status_code == 201
    first, second = (args[2] for args in rpc.of("cases.submit_application"))
    assert first
    assert first != second


def test_an_action_is_passed_on() -> None:
    rpc = FakeRpc({"cases.act_on_case": CASE})
    response = make_gateway_client(rpc).post(
        "/api/v1/cases/OH-1/actions", json={"action": "refuse", "note": "no"}, headers=bearer()
    )
    assert response.status_code == 200
    assert rpc.of("cases.act_on_case") == [("OH-1", "refuse", "no", None, None, None)]


@pytest.mark.parametrize(
    ("tag", "versions"),
    [
        ('"7"', [7]),
        ('W/"7"', [7]),
        *((f'"7{mark}"', [7]) for mark in ("-gzip", "--gzip", ";gzip", "+gzip", "-br", "-zstd")),
        ('W/"7-gzip", "8" ,"7"', [7, 8]),
        (" * ", "*"),
        ('"7-draft"', []),
        ("7", []),
    ],
)
def test_etag_modified_by_a_proxy_still_names_its_version(tag: str, versions: list[int] | str) -> None:
    """nginx marks the ETag of a compressed response as weak, and Apache appends the coding to it. Clients send the
    changed ETag back."""
    rpc = FakeRpc({"cases.act_on_case": CASE, "cases.correct_by_evidence": {"items": []}})
    client, headers = make_gateway_client(rpc), bearer() | {"If-Match": tag}
    client.post("/api/v1/cases/OH-1/actions", json={"action": "claim"}, headers=headers)
    assert rpc.of("cases.act_on_case") == [("OH-1", "claim", None, None, None, versions)]
    client.post("/api/v1/cases/OH-1/evidence/id", json={"action": "correct", "fields": ["name"]}, headers=headers)
    assert rpc.of("cases.correct_by_evidence") == [("OH-1", "id", ["name"], versions, {"account": {}})]


def test_a_rating_shows_the_service_the_case_as_its_actor_sees_it() -> None:
    rpc = FakeRpc({"cases.get_case": CASE, "rating.get_rating": RATING})
    rpc.answers |= {"cases.get_encounters": CASE, "rating.rate_encounter": RATING | {"is_anonymous": False}}
    client = make_gateway_client(rpc)
    given = client.post("/api/v1/cases/OH-1/rating", json={"score": 5}, headers=bearer())
    assert (given.status_code, given.json()) == (201, RATING)
    ((shown, sequence, opinion),) = rpc.of("rating.rate_encounter")
    assert (shown, sequence, opinion["score"]) == (CASE, None, 5)
    assert client.get("/api/v1/cases/OH-1/rating", headers=bearer()).json() == RATING


def test_catalogue_is_cached_for_a_second() -> None:
    rpc = FakeRpc({"cases.get_item": ITEM, "cases.list_items": {"items": [ITEM], "next": None}})
    client, now = make_gateway_client(rpc), [0.0]
    client.replace_state(items=Items(rpc, lambda: now[0]))
    for _ in range(3):
        assert client.get("/api/v1/items/residence-permit").json()["example"]
        assert client.get("/api/v1/items?q=permit&department=civil-affairs").json()["next"] is None
    assert rpc.of("cases.get_item") == [("residence-permit",)]
    assert rpc.of("cases.list_items") == [("permit", ("civil-affairs",), None, None, 20, None, None, False)]
    now[0] += TTL_SECONDS
    client.get("/api/v1/items/residence-permit")
    assert len(rpc.of("cases.get_item")) == 2


def test_the_catalogue_is_searched_with_filters() -> None:
    rpc = FakeRpc({"cases.list_items": {"items": [], "next": None, "total": 0, "did_you_mean": None}})
    response = make_gateway_client(rpc).get(
        "/api/v1/items?q=x&kind=licence&audience=organisation&online=true&cursor=abc&limit=5"
    )
    assert response.json() == {"items": [], "next": None, "total": 0, "did_you_mean": None}
    assert rpc.of("cases.list_items") == [("x", None, ("licence",), "abc", 5, "organisation", True, False)]
    assert make_gateway_client(rpc).get("/api/v1/items?audience=everybody").status_code == 422


@pytest.mark.parametrize(
    ("method", "address", "call", "arguments", "status"),
    [
        ("GET", "/api/v1/cases?cursor=c&limit=7", "cases.list_cases", ("c", 7, {}), 200),
        ("GET", "/api/v1/cases/OH-1", "cases.get_case", ("OH-1", None), 200),
        ("GET", "/api/v1/cases/OH-1/history", "cases.get_history", ("OH-1", None), 200),
        ("GET", "/api/v1/inbox", "notify.list_inbox", (None, 20), 200),
        ("GET", "/api/v1/cases/OH-1?purpose=complaint", "cases.get_case", ("OH-1", "complaint"), 200),
        ("GET", "/api/v1/access-log?number=1", "identity.list_access_log", (None, "1", None, 20), 200),
        ("POST", "/api/v1/inbox/12/read", "notify.mark_read", ("12",), 204),
        ("GET", "/api/v1/preferences", "notify.get_preferences", (), 200),
        ("GET", "/api/v1/statistics/ratings?item=i", "rating.get_statistics", ("i", *[None] * 6), 200),
    ],
)
def test_simple_route_maps_to_one_rpc(
    method: str, address: str, call: str, arguments: tuple[Any, ...], status: int
) -> None:
    rpc = FakeRpc({call: {"items": [], "next": None}})
    assert make_gateway_client(rpc).request(method, address, headers=bearer()).status_code == status
    assert rpc.of(call) == [arguments]


def test_deliveries_are_shown_to_who_may_see_the_case() -> None:
    rpc = FakeRpc({"cases.get_case": CASE, "notify.list_deliveries": {"items": []}})
    client = make_gateway_client(rpc)
    assert client.get("/api/v1/deliveries?case=OH-1", headers=bearer()).json() == {"items": []}
    assert rpc.of("notify.list_deliveries") == [("OH-1", CASE)]
    assert client.get("/api/v1/deliveries?case=OH-1", headers=bearer(roles=["operator"])).status_code == 200
    assert rpc.of("notify.list_deliveries")[1:] == [("OH-1", None)]
    assert len(rpc.of("cases.get_case")) == 1
    client.get("/api/v1/deliveries?case=2026-1221-0000-0000-15", headers=bearer())
    assert rpc.of("cases.get_case")[1:] == [("202612210000000015",)]
    assert client.get("/api/v1/deliveries", headers=bearer()).status_code == 422


def test_preferences_are_saved_whole() -> None:
    rpc = FakeRpc({"notify.set_preferences": None})
    client = make_gateway_client(rpc)
    chosen = {"locale": "zh-Hant", "channels": ["mail"]}
    assert client.request("PUT", "/api/v1/preferences", json=chosen, headers=bearer()).json() == chosen
    wrong = client.request("PUT", "/api/v1/preferences", json={"locale": "fr", "channels": ["sms"]}, headers=bearer())
    assert {error["pointer"] for error in wrong.json()["errors"]} == {"/locale", "/channels/0"}


def test_codes_need_their_own_scope() -> None:
    rpc = FakeRpc({"identity.get_codes": {"a": {"code": "123456"}}, "identity.confirm_codes_sent": None})
    client = make_gateway_client(rpc)
    body = {"challenges": ["a"]}
    assert client.post("/api/v1/codes", json=body, headers=bearer(scope="contacts")).status_code == 403
    assert client.post("/api/v1/codes/sent", json=body, headers=bearer()).status_code == 403
    assert client.post("/api/v1/codes", json=body, headers=bearer(scope="codes")).json()["a"]["code"] == "123456"
    assert client.post("/api/v1/codes/sent", json=body, headers=bearer(scope="codes")).status_code == 204
    assert rpc.of("identity.get_codes") == rpc.of("identity.confirm_codes_sent") == [(["a"],)]


def test_contacts_need_their_own_scope() -> None:
    rpc = FakeRpc({"identity.get_contacts": {"a": {"email": "a@example.org", "locale": "en", "name": "A"}}})
    client = make_gateway_client(rpc)
    assert client.post("/api/v1/contacts", json={"subjects": ["a"]}, headers=bearer()).status_code == 403
    given = client.post("/api/v1/contacts", json={"subjects": ["a"]}, headers=bearer(scope="contacts"))
    assert given.json()["a"]["email"] == "a@example.org"
    assert rpc.of("identity.get_contacts") == [(["a"],)]


def test_bounced_mail_is_reported_by_who_may_read_contacts() -> None:
    rpc = FakeRpc({"identity.mark_unreachable": None})
    client = make_gateway_client(rpc)
    mail = {"subject": "a", "written_at": "2026-03-04T05:06:07+00:00"}
    assert client.post("/api/v1/contacts/unreachable", json={"mails": [mail]}, headers=bearer()).status_code == 403
    kwargs = {"headers": bearer(scope="contacts")}
    assert client.post("/api/v1/contacts/unreachable", json={"mails": [mail]}, **kwargs).status_code == 204
    for wrong in ([], [mail] * 101, [mail | {"written_at": 5}], [{"subject": "a"}]):
        refused = client.post("/api/v1/contacts/unreachable", json={"mails": wrong}, **kwargs)
        assert refused.status_code == 422
        assert refused.json()["errors"]
    assert rpc.of("identity.mark_unreachable") == [([mail],)]


def test_case_and_message_statuses_are_returned_in_one_response() -> None:
    case, message = {"status": "accepted"}, {"status": "open"}
    known = {"cases.list_standing": {"1": case}, "rating.list_message_standing": {"a-b": message}}
    rpc = FakeRpc(known)
    client = make_gateway_client(rpc)
    kwargs = {"headers": bearer(scope="contacts")}
    response = client.post("/api/v1/contacts/cases", json={"numbers": ["1", "a-b"]}, **kwargs)
    assert response.json() == {"1": case, "a-b": message}
    client.post("/api/v1/contacts/cases", json={"numbers": ["1"]}, **kwargs)
    assert rpc.of("rating.list_message_standing") == [(["a-b"],)]


def test_staff_to_notify_are_filtered_by_the_halls_of_the_region() -> None:
    staff = [{"subject": "a", "hall": None}, {"subject": "b", "hall": "here"}, {"subject": "c", "hall": "elsewhere"}]
    rpc = FakeRpc({"identity.list_staff_of": staff, "cases.list_halls_for": ["here"]})
    client = make_gateway_client(rpc)
    body = {"role": "supervisor", "department": "civil-affairs", "region": "511602"}
    assert client.post("/api/v1/contacts/staff", json=body, headers=bearer()).status_code == 403
    given = client.post("/api/v1/contacts/staff", json=body, headers=bearer(scope="contacts"))
    assert given.json() == ["a", "b"]
    assert rpc.of("identity.list_staff_of") == [("supervisor", "civil-affairs")]
    given = client.post("/api/v1/contacts/staff", json={"role": "operator"}, headers=bearer(scope="contacts"))
    assert given.json() == ["a", "b", "c"]
    given = client.post("/api/v1/contacts/staff", json=body | {"region": None}, headers=bearer(scope="contacts"))
    assert given.json() == ["a", "b"], "nobody is competent at a hall that is not in the list of places"
    assert rpc.of("cases.list_halls_for") == [("511602",), ("",)]


def test_405_lists_all_methods_of_the_path() -> None:
    client = make_gateway_client(FakeRpc())
    for path, operations in describe()["paths"].items():
        refused = client.request("TRACE", sample_url(path), headers=bearer())
        allowed = refused.headers["allow"].split(", ")
        assert (refused.status_code, refused.headers["content-type"]) == (405, "application/problem+json")
        assert {method.upper() for method in operations} <= set(allowed), path
        assert len(allowed) == len(set(allowed))


@pytest.mark.bad_input("a body whose `Content-Type` is not JSON")
@pytest.mark.parametrize("kind", [None, "text/plain", "application/x-www-form-urlencoded", "application/jsonp"])
def test_non_json_content_type_is_415_with_accept_header(kind: str | None) -> None:
    client = make_gateway_client(FakeRpc())
    headers = bearer(scope=EVERY_SCOPE) | ({"Content-Type": kind} if kind else {})
    for method, path, operation in api_operations():
        if "application/json" in operation.get("requestBody", {}).get("content", {}):
            refused = client.request(method, sample_url(path), content=b"{}", headers=headers)
            assert (refused.status_code, refused.headers["accept"]) == (415, "application/json"), (method, path)
            assert refused.json()["type"] == "urn:onehall:problem:unsupported-media-type"


def test_json_content_type_variants_are_accepted() -> None:
    rpc = FakeRpc({"cases.submit_application": CASE})
    for kind in ("application/json; charset=utf-8", "application/merge-patch+json"):
        sent = {"content": json.dumps(FILING), "headers": bearer() | {"Content-Type": kind}}
        assert make_gateway_client(rpc).post("/api/v1/cases", **sent).status_code == 201


@pytest.mark.bad_input("an integer with spaces, a sign or a decimal point in a URL, or a quoted number in JSON")
@pytest.mark.parametrize("written", [" 3 ", "+3", "3.0", "1_0", "03", ""])
def test_integer_query_parameters_are_parsed_strictly(written: str) -> None:
    client = make_gateway_client(FakeRpc())
    checked = 0
    for method, path, operation in api_operations():
        for parameter in operation.get("parameters", ()):
            if parameter["in"] == "query" and "integer" in kinds_of(parameter["schema"]):
                refused = client.request(
                    method, sample_url(path), params={parameter["name"]: written}, headers=bearer(scope=EVERY_SCOPE)
                )
                assert refused.status_code == 422, (method, path)
                assert [error["parameter"] for error in refused.json()["errors"]] == [parameter["name"]]
                checked += 1
    assert checked


@pytest.mark.slow
@pytest.mark.bad_input("an unknown parameter, or two values for a parameter that takes only one")
def test_unknown_query_parameter_is_422_on_every_route() -> None:
    client = make_gateway_client(FakeRpc())
    for method, path, operation in api_operations():
        known = [each["name"] for each in operation.get("parameters", ()) if each["in"] == "query"]
        misspelt = [name[:1] + name[2:] + name[1] for name in known if len(name) > 3]
        for name in ("nobody_knows_this", *misspelt):
            refused = client.request(method, sample_url(path), params={name: "x"}, headers=bearer(scope=EVERY_SCOPE))
            assert refused.status_code == 422, (method, path, name)
            if method == "HEAD":
                continue
            [error] = refused.json()["errors"]
            assert error["parameter"] == name
            assert any(word in error["detail"] for word in known) == (name in misspelt)


@pytest.mark.bad_input("an unknown parameter, or two values for a parameter that takes only one")
def test_repeated_query_parameter_is_422_unless_it_is_an_array() -> None:
    client = make_gateway_client(FakeRpc())
    for method, path, operation in api_operations():
        for parameter in operation.get("parameters", ()):
            if parameter["in"] != "query":
                continue
            given = [(parameter["name"], "1"), (parameter["name"], "2")]
            refused = client.request(method, sample_url(path), params=given, headers=bearer(scope="none"))
            takes_many = "array" in kinds_of(parameter["schema"])
            assert refused.status_code == (422 if not takes_many else 403 if operation.get("security") else 500)
            if not takes_many:
                assert [error["parameter"] for error in refused.json()["errors"]] == [parameter["name"]]


@pytest.mark.parametrize(
    "added", ["_=1766200000", "utm_source=mail&utm_id=7", "fbclid=x", "isappinstalled=0", "spm=a.b"]
)
def test_cache_buster_and_tracking_parameters_are_ignored(added: str) -> None:
    rpc = FakeRpc({"cases.list_cases": {"items": [], "next": None}})
    assert make_gateway_client(rpc).get(f"/api/v1/cases?status=open&{added}", headers=bearer()).status_code == 200
    assert rpc.of("cases.list_cases") == [(None, 20, {"status": ("open",)})]


def test_items_can_be_filtered_by_several_departments_and_kinds() -> None:
    rpc = FakeRpc({"cases.list_items": {"items": [], "next": None, "total": 0, "did_you_mean": None}})
    query = "department=a&department=b&kind=licence&kind=benefit"
    assert make_gateway_client(rpc).get(f"/api/v1/items?{query}").status_code == 200
    expected = (None, ("a", "b"), ("licence", "benefit"), None, 20, None, None, False)
    assert rpc.of("cases.list_items") == [expected]


@pytest.mark.bad_input("an integer with spaces, a sign or a decimal point in a URL, or a quoted number in JSON")
@pytest.mark.parametrize("written", [" 3 ", "3"])
def test_string_in_a_body_is_not_coerced_to_an_integer(written: str) -> None:
    client, schemas = make_gateway_client(FakeRpc()), describe()["components"]["schemas"]
    checked = 0
    for method, path, operation in api_operations():
        content = operation.get("requestBody", {}).get("content", {}).get("application/json", {"schema": {}})
        shape = schemas.get(content["schema"].get("$ref", "").rpartition("/")[2], {})
        numbers = {name for name, field in shape.get("properties", {}).items() if "integer" in kinds_of(field)}
        if numbers:
            sent = {"json": dict.fromkeys(numbers, written), "headers": bearer(scope=EVERY_SCOPE)}
            refused = client.request(method, sample_url(path), **sent)
            assert {error["pointer"] for error in refused.json()["errors"]} >= {f"/{name}" for name in numbers}, path
            checked += 1
    assert checked


def kinds_of(schema: dict[str, Any]) -> set[str]:
    return {each.get("type", "") for each in (schema, *schema.get("anyOf", ()))}


def test_openapi_document_describes_the_upload_request() -> None:
    sent = describe()["paths"]["/api/v1/uploads/{upload}"]["patch"]
    needed = {each["name"] for each in sent["parameters"] if each["required"]}
    assert needed == {"upload", "Tus-Resumable", "Upload-Offset"}
    # generators of clients know the second type
    assert list(sent["requestBody"]["content"]) == ["application/offset+octet-stream", "application/octet-stream"]
