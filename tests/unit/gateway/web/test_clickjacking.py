"""Clickjacking and open redirects: other sites cannot frame our pages, and signing out does not redirect to a URL of
theirs."""

from __future__ import annotations

import re

import pytest
from hypothesis import given
from hypothesis import strategies as st

from gateway.http.content_security_policy import policy_for_redirect
from gateway.server.app import create_app
from onehall.contracts.errors import SessionEnded, SignInRefused
from tests.support.gateway.fakes import FakeRpc, make_gateway_client, make_settings, page_routes

NEVER_FRAMED = "frame-ancestors 'none'"


def pages() -> list[tuple[str, str]]:
    """Return the method and the path of every route for people. In the paths, `x` stands for each parameter."""
    app = create_app(make_settings(), FakeRpc())
    found = [(method, re.sub(r"\{[^}]*\}", "x", path)) for method, path in page_routes(app, "GET", "POST")]
    assert len(found) > 40
    return found


@pytest.mark.slow
@pytest.mark.attack("clickjacking")
def test_no_page_is_framed() -> None:
    def request(method: str, path: str):
        # a new gateway each time, so that no rate limit responds instead of the page
        gateway = make_gateway_client(AnyRpc({"identity.sign_in": SignInRefused()}))
        return gateway.request(method, path, headers={"Accept": "text/html"})

    responses = {page: request(*page) for page in pages()}
    policies = {page: response.headers.get("content-security-policy", "") for page, response in responses.items()}
    assert [page for page, policy in policies.items() if NEVER_FRAMED not in policy] == []
    assert [page for page, response in responses.items() if response.status_code == 500] == []


class AnyRpc(FakeRpc):
    """Fake internal services when nobody is signed in. Every RPC without a configured result is refused."""

    async def send(self, call):
        if call.name in self.answers:
            return await super().send(call)
        raise SessionEnded


@pytest.mark.attack("clickjacking")
@given(st.one_of(st.none(), st.text(), st.from_regex(r"https?://[a-z0-9.;' -]{1,20}(:\d+)?/?", fullmatch=True)))
def test_no_redirect_uri_weakens_frame_ancestors(address: str | None) -> None:
    policy = policy_for_redirect(address)
    assert policy.count("frame-ancestors") == 1
    assert NEVER_FRAMED in policy


@pytest.mark.attack("open redirect")
@pytest.mark.parametrize("query", ["", "?next=https://evil.example", "?post_logout_redirect_uri=//evil.example"])
def test_a_sign_out_leads_to_our_own_page(query: str) -> None:
    response = make_gateway_client(FakeRpc()).post(f"/logout{query}", data={"next": "https://evil.example"})
    assert (response.status_code, response.headers["location"]) == (303, "/signed-out")
