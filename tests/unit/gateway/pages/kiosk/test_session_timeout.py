"""Kiosk session timeout: if somebody walks away from a kiosk, the next person sees nothing of them, whatever page was
open."""

from __future__ import annotations

import json
import re
from typing import Any

import pytest

from gateway.auth.tokens import InsufficientScope, TokenRefused
from gateway.rpc.calls import InternalError
from gateway.server.app import create_app
from gateway.web.csrf_and_security_headers import MAX_BODY, MAX_HEADERS
from gateway.web.kiosk_idle_timeout import SECONDS
from gateway.web.problems import PROBLEM_OF_ERROR
from onehall.contracts.errors import NotFound, ServiceUnavailable, SessionEnded
from tests.support.gateway.channels import at, deleted_cookies, session_of
from tests.support.gateway.fakes import ITEM, FakeRpc, GatewayClient, make_gateway_client, make_settings, page_routes

PAGE = {"Accept": "text/html", "Sec-Fetch-Site": "same-origin"}
NO_CONTENT = 204
ROUTES = [
    (method, re.sub(r"\{[^}]*\}", "x", path))
    for method, path in page_routes(create_app(make_settings(), FakeRpc()), "GET", "POST")
    if path.startswith("/kiosk/")
]


def failing(error: Any) -> GatewayClient:
    """Return a client for a kiosk at which somebody is signed in. `error` is the result of every RPC that is not about
    the person or the item."""
    _, gateway = at("onehall_kiosk", {"identity.get_web_session": session_of("kiosk")})
    rpc = gateway.state.rpc
    rpc.answers = _Failing(rpc.answers, error)
    return gateway


class _Failing(dict[str, Any]):
    def __init__(self, known: dict[str, Any], error: Any) -> None:
        kept = ("identity.get_web_session", "identity.answer_protocol", "identity.list_access_changes")
        super().__init__({name: known[name] for name in kept})
        self["cases.get_item"] = ITEM
        self._error = error

    def __missing__(self, _: str) -> Any:
        return self._error


def assert_times_out(page: Any) -> None:
    """Check that a page of the kiosk times out, and that it has a button with which people can end it."""
    seconds, _, path = page.headers["refresh"].partition("; url=")
    assert int(seconds) > 0
    assert path.partition("?")[0] in ("/kiosk/idle", "/kiosk/timeout")
    assert 'action="/kiosk/end"' in page.text
    assert page.headers["cache-control"] == "no-store", "the browser's back button must not show the page again"


@pytest.mark.slow
@pytest.mark.attack("the next person at a kiosk finds an open session")
@pytest.mark.parametrize("error", [ServiceUnavailable("cases"), InternalError("cases"), NotFound("case")])
def test_every_kiosk_route_times_out_whatever_fails(error: Exception) -> None:
    gateway, pages = failing(error), 0
    for method, path in ROUTES:
        gateway.cookies.set("onehall_kiosk", "s-1")
        page = gateway.request(method, path, headers=PAGE)
        # after a response without content, the browser stays on the page before
        if not page.is_redirect and page.status_code != NO_CONTENT:
            assert_times_out(page)
            pages += 1
    assert pages > 20


def test_every_kiosk_error_page_times_out() -> None:
    gateway = failing(None)
    for kind in PROBLEM_OF_ERROR:
        error = kind("en", 1) if kind in (TokenRefused, InsufficientScope) else kind(2, 3, 4, "5", [])
        gateway.state.rpc.answers = _Failing(gateway.state.rpc.answers, error)
        assert_times_out(gateway.get("/kiosk/cases/OH-1", headers=PAGE))


@pytest.mark.parametrize(
    ("method", "address", "more", "status"),
    [
        ("GET", "/kiosk/caes", {}, 404),
        ("GET", "/kiosk/cases/OH-1/nothing", {}, 404),
        ("GET", "/kiosk/hall/visit/cases", {}, 404),
        ("PUT", "/kiosk/", {}, 405),
        ("PUT", "/kiosk/cases", {}, 405),
        ("GET", f"/kiosk/?place={'a' * 201}", {}, 422),
        ("POST", "/kiosk/items/residence-permit/apply", {"content": b"a" * (MAX_BODY + 1)}, 413),
        ("GET", "/kiosk/", {"headers": PAGE | {"X-Long": "a" * MAX_HEADERS}}, 431),
        ("POST", "/kiosk/cases/OH-1/actions", {"headers": PAGE | {"Sec-Fetch-Site": "cross-site"}}, 403),
    ],
)
def test_error_pages_of_the_gateway_itself_time_out_too(
    method: str, address: str, more: dict[str, Any], status: int
) -> None:
    page = failing(SessionEnded()).request(method, address, **({"headers": PAGE} | more))
    assert page.status_code == status
    assert_times_out(page)


@pytest.mark.attack("the next person at a kiosk finds an open session")
@pytest.mark.parametrize("error", [ServiceUnavailable("identity"), InternalError("identity")])
def test_kiosk_session_ends_while_identity_is_down(error: Exception) -> None:
    _, gateway = at("onehall_kiosk", {"identity.get_web_session": error, "identity.end_web_session": error})
    page = gateway.get("/kiosk/cases", headers=PAGE)
    assert page.headers["refresh"] == f"{SECONDS}; url=/kiosk/timeout"
    for ended in (gateway.get("/kiosk/timeout", headers=PAGE), gateway.post("/kiosk/end", headers=PAGE)):
        assert ended.headers["location"] == "/kiosk/"
        assert "onehall_kiosk" in deleted_cookies(ended)


def test_home_page_times_out_only_to_reset_the_language() -> None:
    gateway = make_gateway_client(FakeRpc())
    assert "refresh" not in gateway.get("/kiosk/", headers=PAGE).headers
    # but the page no longer has the language of the last person
    gateway.get("/kiosk/?lang=zh-Hant", headers=PAGE)
    assert gateway.get("/kiosk/", headers=PAGE).headers["refresh"] == f"{SECONDS}; url=/kiosk/timeout"
    gateway.get("/kiosk/timeout", headers=PAGE)
    assert "refresh" not in gateway.get("/kiosk/", headers=PAGE).headers


def test_no_screen_with_a_session_looks_free() -> None:
    gateway = failing(ServiceUnavailable("cases"))
    english = PAGE | {"Accept-Language": "en"}
    assert "<h1>张* is signed in</h1>" in gateway.get("/kiosk/", headers=english).text
    for failed in ("/kiosk/cases", "/kiosk/caes", f"/kiosk/?place={'a' * 201}"):
        page = gateway.get(failed, headers=english)
        assert "Somebody is signed in" in page.text
        assert_times_out(page)
    assert "signed in" not in make_gateway_client(FakeRpc()).get("/kiosk/caes", headers=english).text


@pytest.mark.parametrize("cookie", ["onehall_kiosk_wait", "onehall_kiosk_code"])
def test_the_home_page_forgets_a_sign_in_that_somebody_has_left(cookie: str) -> None:
    _, gateway = at(cookie, {})
    assert cookie in deleted_cookies(gateway.get("/kiosk/", headers=PAGE))


@pytest.mark.parametrize("path", ["/kiosk/start", "/kiosk/sign-in"])
def test_beginning_a_sign_in_ends_the_earlier_session(path: str) -> None:
    codes = dict.fromkeys(("device_code", "user_code", "verification_uri", "verification_uri_complete"), "x")
    answers = {
        "identity.get_web_session": session_of("kiosk"),
        "identity.begin_kiosk_sign_in": "challenge",
        "identity.end_web_session": None,
    }
    rpc, gateway = at("onehall_kiosk", answers)
    gateway.get("/kiosk/", headers=PAGE)
    rpc.answers["identity.answer_protocol"] = {"body": json.dumps(codes | {"interval": 5, "expires_in": 600})}
    assert "onehall_kiosk" in deleted_cookies(gateway.post(path, data={"phone": "13800000000"}, headers=PAGE))
