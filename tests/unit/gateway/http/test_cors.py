"""CORS: a page of another site calls the API and the provider from the browser, with a token and without cookies."""

from __future__ import annotations

import pytest

from onehall.contracts.errors import NotFound
from tests.support.gateway.fakes import CASE, FakeRpc, bearer, make_gateway_client

PAGE = {"Origin": "https://forms.office.example", "Sec-Fetch-Site": "cross-site", "Sec-Fetch-Mode": "cors"}


@pytest.mark.parametrize(
    ("method", "path", "request_headers"),
    [
        ("GET", "/api/v1/items", "accept-language, x-app"),
        ("POST", "/api/v1/cases", "authorization,content-type,idempotency-key"),
        ("PATCH", "/api/v1/drafts/1", "authorization, content-type, if-match"),
        ("PATCH", "/api/v1/uploads/1", "authorization, tus-resumable, upload-offset"),
        ("GET", "/oauth/userinfo", "authorization"),
        ("DELETE", "/oauth/register/c-1", "authorization, dpop"),
        ("GET", "/.well-known/openid-configuration", "x-app"),
    ],
)
def test_preflight_allows_the_method_and_headers(method: str, path: str, request_headers: str) -> None:
    headers = PAGE | {"Access-Control-Request-Method": method, "Access-Control-Request-Headers": request_headers}
    response = make_gateway_client(FakeRpc()).request("OPTIONS", path, headers=headers)
    assert (response.status_code, response.headers["access-control-allow-origin"]) == (204, "*")
    assert method in response.headers["access-control-allow-methods"].split(", ")
    assert response.headers["access-control-allow-headers"] == request_headers


def test_response_allows_any_origin_and_exposes_etag() -> None:
    response = make_gateway_client(FakeRpc({"cases.get_case": CASE})).get("/api/v1/cases/OH-1", headers=bearer() | PAGE)
    assert (response.status_code, response.headers["access-control-allow-origin"]) == (200, "*")
    assert {"ETag", "Location", "Retry-After"} <= set(response.headers["access-control-expose-headers"].split(", "))


def test_error_responses_have_cors_headers() -> None:
    client = make_gateway_client(FakeRpc({"cases.get_case": NotFound("case", "OH-1")}))
    large = {"content": b"{}", "headers": PAGE | {"Content-Length": "90000000"}}
    refusals = [
        client.get("/api/v1/cases/OH-1", headers=PAGE),
        client.get("/api/v1/cases/OH-1", headers=bearer() | PAGE),
        client.get("/api/v1/cases/OH-1", headers=PAGE | {"X-Long": "x" * 40_000}),
        client.post("/api/v1/cases", **large),
    ]
    assert [response.status_code for response in refusals] == [401, 404, 431, 413]
    assert {response.headers["access-control-allow-origin"] for response in refusals} == {"*"}


def test_credentials_are_not_allowed_and_cookies_do_not_authenticate() -> None:
    client = make_gateway_client(FakeRpc())
    client.cookies.set("onehall_session", "s-1")
    for response in (
        client.get("/api/v1/cases", headers=PAGE),
        client.request("OPTIONS", "/api/v1/cases", headers=PAGE | {"Access-Control-Request-Method": "GET"}),
    ):
        assert "access-control-allow-credentials" not in response.headers
    assert client.get("/api/v1/cases", headers=PAGE).status_code == 401


@pytest.mark.parametrize("path", ["/", "/cases/OH-1", "/login", "/oauth/authorize", "/oauth/logout", "/unsubscribe/1"])
def test_html_pages_have_no_cors_headers(path: str) -> None:
    client = make_gateway_client(FakeRpc())
    assert "access-control-allow-origin" not in client.get(path, headers=PAGE).headers
    preflight = client.request("OPTIONS", path, headers=PAGE | {"Access-Control-Request-Method": "POST"})
    assert "access-control-allow-origin" not in preflight.headers
