"""HEAD gets the same response as GET, and has no side effects. URLs are found in whatever way people type them."""

from __future__ import annotations

import re

import pytest

from gateway.auth.sessions import KIOSK, WEB
from gateway.server.app import ROUTE_INDEX
from onehall.contracts.errors import NotFound
from tests.support.gateway.fakes import BASE, FakeRpc, bearer, make_gateway_client, web_session
from tests.support.gateway.oauth import answer_token, sign_in

PAGE = {"Accept": "text/html"}
VARYING = ("x-request-id", "traceparent", "set-cookie")


def _headers(response):
    return {name: value for name, value in response.headers.items() if name not in VARYING}


@pytest.mark.parametrize(
    "path", ["/", "/items", "/login", "/login/start", "/api/v1/items", "/healthz", "/readyz", "/nothing"]
)
def test_head_has_the_status_and_headers_of_get_without_the_body(path):
    client = make_gateway_client(FakeRpc())
    head, opened = (client.request(method, path, headers=PAGE) for method in ("HEAD", "GET"))
    assert head.status_code == opened.status_code
    assert head.content == b""
    same = {name for name in _headers(opened) if name != "location"}
    assert {name: head.headers[name] for name in same} == {name: opened.headers[name] for name in same}
    assert "set-cookie" not in head.headers


@pytest.mark.slow
def test_every_get_route_allows_head():
    client = make_gateway_client(FakeRpc())
    for route in ROUTE_INDEX.routes:
        if "GET" in route.methods:
            path = re.sub(r"{\w+:uuid}", "0b9d4c0e-6f43-4f6c-8f43-3f0b6a1c2d3e", route.path)
            path = re.sub(r"{\w+:?\w*}", "1", path)
            assert client.request("HEAD", path, headers=PAGE).status_code != 405, path


def test_head_triggers_no_download_or_print():
    letters = "/department/letters/batches/0b9d4c0e-6f43-4f6c-8f43-3f0b6a1c2d3e/letters.pdf"
    rpc = FakeRpc(
        {
            "cases.download_result": {},
            "cases.get_result": {},
            "notify.print_letter_batch": {"items": []},
            "identity.get_web_session": web_session(roles=["officer"]),
        }
    )
    client = make_gateway_client(rpc)
    client.cookies.set(WEB, "w-1")
    for path in ("/cases/OH-1/result.pdf", letters):
        response = client.request("HEAD", path, headers=PAGE)
        assert (response.status_code, response.headers.get("content-length")) == (200, None)
    assert rpc.of("cases.download_result") == rpc.of("notify.print_letter_batch") == []
    rpc.answers["cases.get_result"] = NotFound("result", "OH-1")
    assert client.request("HEAD", "/cases/OH-1/result.pdf", headers=PAGE).status_code == 404


def test_sign_in_callback_survives_a_head_by_a_link_scanner():
    rpc = FakeRpc({"identity.answer_protocol": answer_token, "identity.save_web_session": "w-1"})
    client = make_gateway_client(rpc)
    params = sign_in(rpc, client)
    back = f"/callback?code=c-1&state={params['state']}&iss={BASE}"
    head = client.request("HEAD", back)
    assert rpc.of("identity.answer_protocol") == []
    done = client.get(back)
    assert (head.status_code, head.headers["location"]) == (done.status_code, done.headers["location"])
    assert rpc.of("identity.save_web_session")


def test_a_kiosk_signs_nobody_out_by_a_head():
    rpc = FakeRpc({"identity.end_web_session": None})
    client = make_gateway_client(rpc)
    client.cookies.set(KIOSK, "w-1")
    response = client.request("HEAD", "/kiosk/timeout")
    assert (response.status_code, response.headers["location"]) == (303, "/kiosk/")
    assert rpc.of("identity.end_web_session") == []
    client.get("/kiosk/timeout")
    assert rpc.of("identity.end_web_session") == [("w-1",)]


def test_head_opens_no_event_stream():
    """The response to a GET would end only with the session."""
    rpc = FakeRpc({"identity.get_web_session": web_session(), "cases.get_version": 3})
    client = make_gateway_client(rpc)
    client.cookies.set(WEB, "w-1")
    response = client.request("HEAD", "/cases/OH-1/news")
    assert (response.status_code, response.content) == (200, b"")
    assert response.headers["content-type"].startswith("text/event-stream")
    assert len(client.state.listeners) == 0


def test_an_upload_keeps_its_own_head():
    upload = {"received": 3, "length": 9, "expires_at": "2026-11-01T02:03:04+00:00", "metadata": ""}
    rpc = FakeRpc({"cases.get_upload": upload})
    response = make_gateway_client(rpc).request(
        "HEAD", "/api/v1/uploads/u-1", headers=bearer() | {"Tus-Resumable": "1.0.0"}
    )
    assert (response.status_code, response.headers.get("upload-offset")) == (200, "3")


@pytest.mark.bad_input("a page's URL in capitals, or with a slash at its end")
@pytest.mark.parametrize("method", ["GET", "HEAD"])
@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("/PROGRESS?number=OH-1&lang=en", "/progress?number=OH-1&lang=en"),
        ("/progress/", "/progress"),
        ("/Verify/AbC-1/", "/verify/AbC-1"),
        ("/UNSUBSCRIBE/tOKEN", "/unsubscribe/tOKEN"),
        ("/bulletins", "/bulletins/"),
        ("/API/V1/Items/", "/api/v1/items"),
        ("/verify/%0D%0Ax-y:1/", "/verify/%0D%0Ax-y%3A1"),
    ],
)
def test_wrong_case_or_trailing_slash_redirects_to_the_canonical_path(method, typed, meant):
    response = make_gateway_client(FakeRpc()).request(method, typed, headers=PAGE)
    assert response.status_code in (301, 303)
    assert response.headers["location"] == meant


@pytest.mark.bad_input("a page's URL with a trailing full stop, or with a double slash")
def test_trailing_punctuation_is_stripped_by_a_redirect():
    client = make_gateway_client(FakeRpc())
    meant = dict.fromkeys(("/progress.", "/progress。", "/Progress/).", "//progress", "/progress，"), "/progress")
    meant |= {"/bulletins.": "/bulletins", "/items/elderly-card.": "/items/elderly-card"}
    assert {typed: client.get(f"{BASE}{typed}", headers=PAGE).headers.get("location") for typed in meant} == meant


@pytest.mark.bad_input("two slashes in a URL of the API")
def test_double_slashes_in_api_paths_are_collapsed():
    rpc = FakeRpc({"cases.list_cases": {"items": [], "next": None}, "cases.add_reference": {"items": [], "next": None}})
    client = make_gateway_client(rpc)
    for path in ("//api/v1/cases", "/api/v1//cases"):
        assert client.get(f"{BASE}{path}", headers=bearer()).status_code == 200
        assert client.get(f"{BASE}{path}").status_code == 401
        posted = client.post(f"{BASE}{path}/OH-1/references", json={"reference": "x"}, headers=bearer())
        assert posted.status_code == 200


@pytest.mark.attack("open redirect")
@pytest.mark.parametrize(
    "typed", ["//evil.example/", "//EVIL.example/progress", "//evil.example/%2e%2e/", "/\\evil.example/"]
)
def test_path_normalization_is_no_open_redirect(typed):
    response = make_gateway_client(FakeRpc()).get(f"http://127.0.0.1:8000{typed}", headers=PAGE)
    assert response.status_code == 404
    assert "location" not in response.headers


def test_post_is_not_redirected():
    assert make_gateway_client(FakeRpc()).post("/PROGRESS", data={"number": "1"}).status_code == 404


@pytest.mark.attack("a code or a secret in a URL is read in a log")
def test_code_in_an_uppercase_path_is_in_no_log_or_metric(caplog):
    caplog.set_level("INFO")
    client = make_gateway_client(FakeRpc())
    for method in ("GET", "HEAD"):
        client.request(method, "/VERIFY/QRST-1234-ABCD", headers=PAGE)
    ours = [record.getMessage() for record in caplog.records if record.name.startswith("gateway")]
    assert ours
    assert "QRST" not in str(ours)
    assert "QRST" not in client.get("/metrics").text


def test_password_managers_find_where_a_password_is_changed():
    client = make_gateway_client(FakeRpc())
    response = client.get("/.well-known/change-password")
    assert (response.status_code, response.headers["location"]) == (303, "/account/security/password")
    nothing = "/.well-known/resource-that-should-not-exist-whose-status-code-should-not-be-200"
    assert {client.request(method, nothing).status_code for method in ("GET", "HEAD")} == {404}
