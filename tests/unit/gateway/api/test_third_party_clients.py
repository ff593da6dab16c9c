"""What third-party clients send with their default settings, and what responses they get."""

from __future__ import annotations

import gzip
import json
from collections.abc import Iterator
from typing import Any

import pytest

from onehall.contracts import errors
from tests.support.gateway.api import EVERY_SCOPE, FILING, api_operations, describe, sample_url
from tests.support.gateway.fakes import CASE, FakeRpc, bearer, make_gateway_client

ENGLISH = {"Accept-Language": "en", "Content-Type": "application/json"}
TEXT = json.dumps(FILING, ensure_ascii=False)


@pytest.mark.bad_input("a body in GBK or another encoding, or a compressed one")
@pytest.mark.parametrize(
    ("body", "extra_headers", "status", "reason"),
    [
        (TEXT.encode("gbk"), {}, 400, "UTF-8"),
        (TEXT.encode("gbk"), {"Content-Type": "application/json; charset=GBK"}, 400, "GBK"),
        (gzip.compress(TEXT.encode(), mtime=0), {}, 400, "compressed"),
        (gzip.compress(TEXT.encode(), mtime=0), {"Content-Encoding": "gzip"}, 415, "compression"),
        (b"x", {"Content-Encoding": "identity, BR"}, 415, "compression"),
    ],
)
def test_a_body_that_we_cannot_read_is_refused_with_the_reason(
    body: bytes, extra_headers: dict[str, str], status: int, reason: str
) -> None:
    rpc = FakeRpc()
    refused = make_gateway_client(rpc).post("/api/v1/cases", content=body, headers=bearer() | ENGLISH | extra_headers)
    assert (refused.status_code, reason in refused.json()["detail"]) == (status, True)
    assert rpc.of("cases.submit_application") == []
    assert refused.headers.get("accept-encoding") == ("identity" if status == 415 else None)


def test_a_content_encoding_that_names_no_compression_changes_nothing() -> None:
    headers = bearer() | ENGLISH | {"Content-Encoding": "UTF-8"}
    sent = make_gateway_client(FakeRpc({"cases.submit_application": CASE})).post(
        "/api/v1/cases", content=TEXT, headers=headers
    )
    assert sent.status_code == 201


def test_the_provider_reads_no_other_encoding_either() -> None:
    rpc = FakeRpc()
    body = '{"client_name": "市民服务"}'.encode("gbk")
    refused = make_gateway_client(rpc).post("/oauth/register", content=body, headers=ENGLISH)
    assert (refused.status_code, refused.json()["error"]) == (400, "invalid_request")
    assert rpc.of("identity.answer_protocol") == []


@pytest.mark.bad_input("a GBK-encoded parameter in a URL")
def test_gbk_encoded_query_is_422_with_the_reason() -> None:
    rpc = FakeRpc()
    refused = make_gateway_client(rpc).get("/api/v1/items?q=%BE%D3%D7%A1%D6%A4", headers=ENGLISH)
    (error,) = refused.json()["errors"]
    assert (refused.status_code, error["parameter"], "UTF-8" in error["detail"]) == (422, "q", True)
    assert rpc.calls == []


@pytest.mark.bad_input("a slash at the end of a URL that a client posts to")
def test_trailing_slash_is_ignored() -> None:
    rpc = FakeRpc({"cases.submit_application": CASE, "cases.act_on_case": CASE, "cases.delete_draft": None})
    client, headers = make_gateway_client(rpc), bearer() | ENGLISH
    assert client.post("/api/v1/cases/", content=TEXT, headers=headers).status_code == 201
    acted = client.post("/api/v1/cases/OH-1/actions/", json={"action": "withdraw"}, headers=bearer())
    assert (acted.status_code, rpc.of("cases.act_on_case")[0][:2]) == (200, ("OH-1", "withdraw"))
    assert client.request("DELETE", "/api/v1/drafts/1/", headers=headers).status_code == 204
    assert client.post("/oauth/token/", content="grant_type=x").status_code == 200
    wrong = client.request("DELETE", "/api/v1/items/", headers=headers)
    assert (wrong.status_code, wrong.headers["allow"]) == (405, "GET")
    assert client.post("/api/v1/nothing/", content=TEXT, headers=headers).status_code == 404


def optional_members() -> Iterator[tuple[str, str, str]]:
    """Yield each member that a JSON body of the API may leave out: method, path, and name."""
    schemas = describe()["components"]["schemas"]
    for method, path, operation in api_operations():
        body = operation.get("requestBody", {}).get("content", {}).get("application/json", {}).get("schema", {})
        schema: dict[str, Any] = schemas.get(body.get("$ref", "").rpartition("/")[2], {})
        for name in schema.get("properties", {}).keys() - set(schema.get("required", ())):
            yield method, path, name


@pytest.mark.bad_input("null for an optional field or an optional answer")
@pytest.mark.slow
def test_null_for_an_optional_member_means_that_it_is_left_out() -> None:
    client, headers = make_gateway_client(FakeRpc()), bearer(scope=EVERY_SCOPE)
    members = list(optional_members())
    assert len(members) > 50
    for method, path, name in members:
        with_null, left_out = (
            client.request(method, sample_url(path), json=body, headers=headers) for body in ({name: None}, {})
        )
        assert (with_null.status_code, with_null.text) == (left_out.status_code, left_out.text), (method, path, name)


def test_a_member_that_is_null_gets_its_default() -> None:
    rpc = FakeRpc({"cases.create_subscription": {}})
    with_null = {"name": "permits", "filter": {"types": None, "items": ["x"]}, "delivery": None, "start": None}
    for body in (with_null, {"name": "permits", "filter": {"items": ["x"]}}):
        headers = bearer(scope="events", department="civil-affairs")
        assert make_gateway_client(rpc).post("/api/v1/subscriptions", json=body, headers=headers).status_code == 201
    assert rpc.of("cases.create_subscription") == [("permits", {"items": ["x"]}, "amqp", None, "now")] * 2


@pytest.mark.parametrize(
    ("error", "seconds"),
    [
        (errors.ReplayTooSoon(60), "60"),
        (errors.ReplayUnderWay("permits"), "5"),
        (errors.DeadLettersInHand("permits"), "5"),
        (errors.WebhookTestUnderWay("permits"), "5"),
        (errors.WebhookJustResumed("permits"), "10"),
        (errors.TooManyNewSubscriptions(200), "3600"),
    ],
)
def test_temporary_conflict_has_retry_after(error: Exception, seconds: str) -> None:
    rpc = FakeRpc({"cases.replay_subscription": error})
    refused = make_gateway_client(rpc).post(
        "/api/v1/subscriptions/permits/replays", json={"from": "beginning"}, headers=bearer(scope="events")
    )
    assert (refused.status_code, refused.headers["retry-after"]) == (409, seconds)
