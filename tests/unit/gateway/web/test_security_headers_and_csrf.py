"""The security headers of every response, CSRF protection, and size limits of requests."""

from __future__ import annotations

import asyncio
import re
from inspect import signature
from typing import Any

import pytest
from starlette.datastructures import Headers

from gateway.http.content_security_policy import content_security_policy, policy_for_redirect
from gateway.server.app import ROUTE_INDEX, create_app
from gateway.web.csrf_and_security_headers import MAX_BODY, MAX_HEADERS, UPLOADS, _may_contain_files
from gateway.web.request_middleware import correlation_id_of
from tests.support.gateway.fakes import BASE, CASE, FakeRpc, bearer, make_gateway_client, make_settings

REQUEST_ID = "0b0e3f0e-5a3c-4c39-9f1a-8d6c1d2d3e4f"
TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"


@pytest.mark.parametrize("address", ["/login", "/api/v1/cases", "/nothing", "/healthz", "/static/favicon.svg"])
def test_every_response_has_the_security_headers(address: str) -> None:
    headers = make_gateway_client(FakeRpc()).get(address).headers
    assert "default-src 'none'" in headers["content-security-policy"]
    assert "frame-ancestors 'none'" in headers["content-security-policy"]
    assert headers["x-content-type-options"] == "nosniff"
    assert headers["referrer-policy"] == "same-origin"
    assert "strict-transport-security" not in headers


def test_sign_in_pages_omit_coop_so_that_popups_reach_their_opener() -> None:
    """`Cross-Origin-Opener-Policy` separates the two. A sign-in passes each page that knows where it goes on."""
    gateway = make_gateway_client(FakeRpc())
    passed = {
        route.path
        for route in ROUTE_INDEX.routes
        if "next" in signature(route.endpoint).parameters and not route.path.startswith(("/hall", "/kiosk", "/app"))
    }
    assert {"/login", "/register", "/account/assurance"} <= passed
    for url in sorted(passed | {"/oauth/authorize", "/recover", "/privacy"}):
        path = re.sub(r"{[^}]*}", "x", url)
        assert "cross-origin-opener-policy" not in gateway.get(path, follow_redirects=False).headers, path
    assert gateway.get("/cases", follow_redirects=False).headers["cross-origin-opener-policy"] == "same-origin"


@pytest.mark.parametrize("directive", ["worker-src", "child-src"], ids=["browsers of today", "Safari before 15.5"])
def test_csp_allows_the_service_worker(directive: str) -> None:
    directives = dict(each.strip().split(" ", 1) for each in content_security_policy().split(";"))
    assert directives[directive] == "'self'"
    # without this directive, `child-src` would decide
    assert directives["frame-src"] == "'none'"


def test_https_adds_hsts_and_host_cookies() -> None:
    rpc = FakeRpc({"identity.sign_in": {"session": "s", "subject": "sub-1", "max_age": 60}})
    gateway = make_gateway_client(rpc, base_url="https://hall.example")
    # the city's main name may have sites below it that know no HTTPS
    assert gateway.get("/login").headers["strict-transport-security"] == "max-age=31536000"
    cookie = gateway.post("/login", data={"username": "a", "password": "b"}).headers["set-cookie"]
    assert cookie.startswith("__Host-onehall_session=s;")
    assert {"HttpOnly", "Secure", "Path=/", "SameSite=lax"} <= set(cookie.split("; "))


def test_personal_responses_are_not_cached() -> None:
    gateway = make_gateway_client(
        FakeRpc({"cases.list_cases": {"items": [], "next": None}, "cases.list_items": {"items": []}})
    )
    assert gateway.get("/api/v1/cases", headers=bearer()).headers["cache-control"] == "no-store"
    assert gateway.get("/api/v1/items").headers["cache-control"].startswith("public")


@pytest.mark.parametrize("address", ["/", "/api/v1/cases", "/healthz", "/static/favicon.svg"])
@pytest.mark.parametrize(
    "headers",
    [
        {"Accept-Language": "x0" + "," * MAX_HEADERS},
        {"Cookie": "a=b; " * 7_000},
        {f"X-{n}": "x" * 90 for n in range(400)},
    ],
    ids=["one", "cookies", "many"],
)
def test_headers_over_the_limit_are_refused_unread(address: str, headers: dict[str, str]) -> None:
    rpc = FakeRpc()
    response = make_gateway_client(rpc).get(address, headers=headers | {"Authorization": bearer()["Authorization"]})
    assert response.status_code == 431
    assert response.json()["type"] == "urn:onehall:problem:headers-too-large"
    assert response.headers["connection"] == "close"
    assert "x-request-id" in response.headers
    assert not rpc.calls


def test_headers_over_the_limit_are_refused_with_a_page_for_a_browser() -> None:
    headers = {"Accept": "text/html", "Accept-Language": "en", "Cookie": "a=b; " * 7_000}
    response = make_gateway_client(FakeRpc()).get("/cases", headers=headers)
    assert response.status_code == 431
    assert "The request headers are too large</h1>" in response.text


@pytest.mark.parametrize("address", ["/api/v1/cases/", "/cases/", "/login/", "/static", "/inbox/preferences/"])
def test_trailing_slash_redirect_never_uses_the_host_header(address: str) -> None:
    gateway = make_gateway_client(FakeRpc(), base_url="https://hall.example")
    headers = {"Host": "evil.example", "Sec-Fetch-Site": "same-origin"}
    opened, posted = (gateway.request(method, address, headers=headers) for method in ("GET", "POST"))
    assert opened.headers.get("location") in (None, address.rstrip("/"))
    assert "location" not in posted.headers
    assert posted.status_code in ((401,) if address.startswith("/api/") else (404, 405))
    assert "location" not in posted.headers


def test_a_body_over_the_limit_is_refused_by_its_length() -> None:
    rpc = FakeRpc()
    response = make_gateway_client(rpc).post("/api/v1/cases", content=b"x" * (MAX_BODY + 1), headers=bearer())
    assert response.status_code == 413
    assert response.headers["content-type"] == "application/problem+json"
    assert not rpc.calls


@pytest.mark.parametrize("place", ["", "/kiosk", "/hall/visit", "/api/v1"])
@pytest.mark.parametrize("of", ["drafts/d-1", "cases/OH-1", "cases/OH-1/correct", "joint/OH-1", "joint-cases/OH-1"])
def test_every_upload_route_gets_the_upload_size_limit(place: str, of: str) -> None:
    assert UPLOADS.fullmatch(f"{place}/{of}/documents{'' if place == '/api/v1' else '/permit'}")


def test_every_handler_that_reads_files_takes_a_photo_from_a_phone() -> None:
    """Without scripts, each button of a form sends the chosen files along."""
    readers = {"FileForm", "save_uploads", "save_document_uploads"}
    paths = [route.path for route in ROUTE_INDEX.routes if readers & set(route.endpoint.__code__.co_names)]
    assert "/cases/{number:code}/answer" in paths
    with_files = Headers({"content-type": "multipart/form-data; boundary=x"})
    assert [path for path in paths if not _may_contain_files(path, with_files)] == []
    assert not _may_contain_files("/cases/OH-1/answer", Headers())


def test_oversized_body_is_drained_so_that_the_client_receives_the_response() -> None:
    """The connection is closed after the response."""
    done: list[str] = []
    left = [True, True, False]

    async def receive() -> dict[str, Any]:
        done.append("read")
        return {"type": "http.request", "body": b"x", "more_body": left.pop(0)}

    async def send(message: dict[str, Any]) -> None:
        done.append("end" if message["type"] == "http.response.body" and not message.get("more_body") else "answer")

    scope = {
        "type": "http",
        "method": "POST",
        "path": "/api/v1/cases",
        "query_string": b"",
        "headers": [(b"content-length", b"9000000")],
        "scheme": "http",
        "server": ("127.0.0.1", 8000),
    }
    asyncio.run(create_app(make_settings(), FakeRpc())(scope, receive, send))
    assert done == ["answer", "answer", "read", "read", "read", "end"]


@pytest.mark.parametrize("address", ["/api/v1/cases", "/oauth/token", "/login"])
def test_a_body_over_the_limit_is_refused_while_it_streams(address: str) -> None:
    sent: list[dict[str, Any]] = []
    read = 0

    async def receive() -> dict[str, Any]:
        nonlocal read
        read += 1
        return {"type": "http.request", "body": b"a=" + b"x" * 99_998, "more_body": True}

    async def send(message: dict[str, Any]) -> None:
        sent.append(message)

    kind = b"application/json" if address.startswith("/api") else b"application/x-www-form-urlencoded"
    scope = {
        "type": "http",
        "method": "POST",
        "path": address,
        "query_string": b"",
        "headers": [(b"content-type", kind), (b"authorization", bearer()["Authorization"].encode())],
        "scheme": "http",
        "server": ("127.0.0.1", 8000),
    }
    asyncio.run(create_app(make_settings(), FakeRpc())(scope, receive, send))
    assert sent[0]["status"] == 413
    assert read * 100_000 <= MAX_BODY + 200_000


@pytest.mark.attack('CSRF on the pages for sign-in, consent or "This was not me"')
@pytest.mark.parametrize(
    ("headers", "status"),
    [
        ({}, 401),
        ({"Sec-Fetch-Site": "same-origin"}, 401),
        ({"Origin": BASE}, 401),
        ({"Sec-Fetch-Site": "same-origin", "Origin": "null"}, 401),
        ({"Sec-Fetch-Site": "cross-site"}, 403),
        ({"Sec-Fetch-Site": "same-site"}, 403),
        ({"Sec-Fetch-Site": "none"}, 403),
        ({"Sec-Fetch-Site": "cross-site", "Origin": BASE}, 403),
        ({"Origin": "https://evil.example"}, 403),
        ({"Origin": "null"}, 403),
    ],
)
def test_cross_site_post_is_rejected_as_csrf(headers: dict[str, str], status: int) -> None:
    from onehall.contracts.errors import SignInRefused

    gateway = make_gateway_client(FakeRpc({"identity.sign_in": SignInRefused()}))
    assert gateway.post("/login", data={"username": "a", "password": "b"}, headers=headers).status_code == status


def test_api_is_exempt_from_the_csrf_check() -> None:
    rpc = FakeRpc({"cases.submit_application": CASE})
    headers = bearer() | {"Origin": "https://elsewhere.example", "Sec-Fetch-Site": "cross-site"}
    assert (
        make_gateway_client(rpc).post("/api/v1/cases", json={"item": "a", "form": {}}, headers=headers).status_code
        == 201
    )


@pytest.mark.parametrize(
    ("address", "source"),
    [
        ("http://127.0.0.1:9555/callback", "http://127.0.0.1:9555"),
        ("https://rp.example/cb?x=1", "https://rp.example"),
        ("onehall://callback", "onehall:"),
    ],
)
def test_csp_form_action_allows_the_redirect_uri(address: str, source: str) -> None:
    assert f"form-action 'self' {source};" in policy_for_redirect(address)


@pytest.mark.parametrize(
    "address", ["", "javascript:alert(1)", "https://a.example; script-src *", "https://a b", "http://[::1", "https://*"]
)
def test_malformed_redirect_uri_leaves_the_csp_unchanged(address: str) -> None:
    assert policy_for_redirect(address) == content_security_policy()


def test_a_request_keeps_its_id_and_its_trace() -> None:
    gateway = make_gateway_client(FakeRpc())
    headers = gateway.get("/healthz", headers={"X-Request-ID": REQUEST_ID, "traceparent": TRACE}).headers
    assert headers["x-request-id"] == REQUEST_ID
    assert headers["traceparent"].split("-")[1] == TRACE.split("-")[1]
    assert headers["traceparent"] != TRACE


@pytest.mark.parametrize("header", [None, "", "1", "x\ny", "0" * 5_000])
def test_invalid_request_id_is_regenerated(header: str | None) -> None:
    generated = correlation_id_of(header)
    assert generated != header
    assert len(generated) == 36


def test_health_and_readiness() -> None:
    rpc = FakeRpc()
    gateway = make_gateway_client(rpc)
    assert gateway.get("/readyz").status_code == 200
    rpc.reachable = False
    assert (gateway.get("/healthz").status_code, gateway.get("/readyz").status_code) == (200, 503)


def test_metrics_and_statusz_are_hidden_in_production() -> None:
    gateway = make_gateway_client(FakeRpc())
    assert "onehall_http_requests" in gateway.get("/metrics").text
    assert "running_since" in gateway.get("/statusz").json()
    production = make_gateway_client(FakeRpc(), environment="production", web_client_secret="own")
    assert [production.get(path).status_code for path in ("/metrics", "/statusz")] == [404, 404]


def test_production_needs_a_secret_of_its_own() -> None:
    with pytest.raises(ValueError, match="ONEHALL_WEB_CLIENT_SECRET"):
        make_settings(environment="production")
