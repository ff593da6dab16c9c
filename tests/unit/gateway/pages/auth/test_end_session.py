"""OIDC RP-initiated logout: its pages, and protection against logout CSRF."""

from __future__ import annotations

from typing import Any
from urllib.parse import parse_qsl

import pytest

from tests.support.gateway.fakes import BASE, FakeRpc, GatewayClient, make_gateway_client, web_session

LOGOUT_REQUEST = {"client": "A shop", "redirect_uri": "https://rp.example/out"}
CONFIRM = LOGOUT_REQUEST | {"page": "confirm", "username": "anna", "fields": [["client_id", 'rp"><x'], ["state", "s"]]}
GONE = LOGOUT_REQUEST | {"page": "signed-out", "location": "https://rp.example/out?state=s"}
REDIRECT = GONE | {"page": "redirect"}
ERROR = {"page": "error", "error": "invalid_request", "description": "<b>"}
CROSS_SITE = {"Sec-Fetch-Site": "cross-site", "Accept-Language": "en"}


def client_for(page: dict[str, Any]) -> tuple[FakeRpc, GatewayClient]:
    rpc = FakeRpc({"identity.answer_end_session": page, "identity.get_web_session": web_session()})
    gateway = make_gateway_client(rpc)
    gateway.cookies.set("onehall_session", "s-1")
    return rpc, gateway


def test_logout_redirects_to_the_client_and_clears_cookies() -> None:
    rpc, gateway = client_for(REDIRECT)
    gateway.cookies.set("onehall_web", "w-1")
    response = gateway.get("/oauth/logout?client_id=rp&state=a%20b")
    assert (response.status_code, response.headers["location"]) == (303, "https://rp.example/out?state=s")
    assert rpc.of("identity.answer_end_session") == [("client_id=rp&state=a%20b", "s-1", None)]
    ended = {cookie.partition("=")[0] for cookie in response.headers.get_list("set-cookie") if "Max-Age=0" in cookie}
    assert ended == {"onehall_session", "onehall_web"}


def test_confirmation_page_allows_the_client_in_its_csp() -> None:
    _, gateway = client_for(CONFIRM)
    page = gateway.get("/oauth/logout?client_id=rp", headers={"Accept-Language": "en"})
    assert page.status_code == 200
    assert "A shop asks you to sign out." in page.text
    assert 'value="rp&#34;&gt;&lt;x"' in page.text
    assert "form-action 'self' https://rp.example;" in page.headers["content-security-policy"]
    assert "frame-ancestors 'none'" in page.headers["content-security-policy"]
    assert "set-cookie" not in page.headers


def test_same_origin_post_passes_on_the_decision() -> None:
    rpc, gateway = client_for(REDIRECT)
    posted = {"client_id": "rp", "state": "s", "decision": "sign-out", "other": "x"}
    response = gateway.post("/oauth/logout", data=posted, headers={"Sec-Fetch-Site": "same-origin"})
    assert response.status_code == 303
    assert rpc.of("identity.answer_end_session") == [("client_id=rp&state=s", "s-1", "sign-out")]


def test_staying_signed_in_keeps_the_cookies() -> None:
    _, gateway = client_for({"page": "stayed"})
    response = gateway.post("/oauth/logout", data={"decision": "stay"}, headers={"Sec-Fetch-Site": "same-origin"})
    assert (response.status_code, response.headers["location"]) == (303, "/")
    assert "set-cookie" not in response.headers


@pytest.mark.attack("logout CSRF")
@pytest.mark.parametrize("headers", [CROSS_SITE, {"Origin": "https://evil.example"}, {"Origin": "null"}])
@pytest.mark.parametrize("page", [CONFIRM, REDIRECT])
def test_cross_site_post_is_resubmitted_from_our_page_without_its_decision(
    page: dict[str, Any], headers: dict[str, str]
) -> None:
    rpc, gateway = client_for(page)
    posted = {"client_id": "rp", "id_token_hint": "a.b.c", "decision": "sign-out"}
    response = gateway.post("/oauth/logout", data=posted, headers=headers)
    assert response.status_code == 200
    assert rpc.of("identity.answer_end_session") == [("client_id=rp&id_token_hint=a.b.c", None, None)]
    assert 'action="/oauth/logout"' in response.text
    assert 'name="id_token_hint" value="a.b.c"' in response.text
    assert "decision" not in response.text
    # the browser is sent to the client in the end, so the policy of this page must allow that URL
    assert "form-action 'self' https://rp.example;" in response.headers["content-security-policy"]
    assert "set-cookie" not in response.headers


@pytest.mark.parametrize("headers", [{}, CROSS_SITE])
def test_invalid_request_shows_an_error_and_signs_nobody_out(headers: dict[str, str]) -> None:
    _, gateway = client_for(ERROR)
    response = gateway.post("/oauth/logout", data={"client_id": "rp"}, headers=headers)
    assert response.status_code == 400
    assert "location" not in response.headers
    assert "set-cookie" not in response.headers
    assert "&lt;b&gt;" in response.text


def test_signed_out_page_links_to_the_client_instead_of_redirecting() -> None:
    _, gateway = client_for(GONE)
    response = gateway.get("/oauth/logout", headers={"Accept-Language": "en"})
    assert response.status_code == 200
    assert '<a class="govuk-link" href="https://rp.example/out?state=s">Back to A shop</a>' in response.text


def test_a_request_that_is_too_long_is_refused() -> None:
    rpc, gateway = client_for(CONFIRM)
    response = gateway.post("/oauth/logout", data={"state": "s" * 9_000}, headers=CROSS_SITE)
    assert response.status_code == 413
    assert not rpc.calls


def test_parameters_arrive_as_they_were_sent() -> None:
    rpc, gateway = client_for(CONFIRM)
    sent = [("state", "ä &=+"), ("state", "2")]
    gateway.post("/oauth/logout", data={"state": ["ä &=+", "2"]}, headers={"Origin": BASE})
    ((parameters, _, _),) = rpc.of("identity.answer_end_session")
    assert parse_qsl(parameters) == sent
