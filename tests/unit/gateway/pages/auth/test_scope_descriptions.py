"""How the consent page describes the OAuth scopes that a client requests."""

from __future__ import annotations

import pytest

from gateway.i18n import CATALOGUES
from gateway.pages.auth.scope_descriptions import describe_scopes
from onehall.contracts.actors import STAFF_ROLES
from tests.support.gateway.fakes import FakeRpc, make_gateway_client

CONSENT = {
    "page": "consent",
    "client": "web",
    "scopes": ["openid", "cases"],
    "roles": [],
    "may_let_act": True,
    "username": "wang",
    "redirect_uri": "https://rp.example/callback",
}


def shown(**more: object) -> str:
    gateway = make_gateway_client(FakeRpc({"identity.answer_authorization": CONSENT | more}))
    return gateway.get("/oauth/authorize?client_id=x", headers={"Accept-Language": "en"}).text


def test_consent_page_lists_all_that_the_cases_scope_allows() -> None:
    registered, stranger = shown(roles=[], may_let_act=True), shown(roles=[], may_let_act=False)
    for page in (registered, stranger):
        assert "see, submit, change and rate your applications" in page
        assert "get documents about you" in page
        assert "write to departments in your name" in page
        assert "Because of your work" not in page
    assert "let others act for you" in registered
    assert "let others act for you" not in stranger


def test_consent_page_lists_what_staff_roles_allow() -> None:
    page = shown(roles=["officer", "supervisor"], may_let_act=True)
    for phrase in ("Because of your work", "decide your department", "standard texts"):
        assert phrase in page
    without_cases = shown(roles=["officer"], may_let_act=True, scopes=["openid"])
    assert "see your role" in without_cases
    assert "decide your department" not in without_cases


@pytest.mark.parametrize("role", STAFF_ROLES)
def test_each_role_has_translated_descriptions(role: str) -> None:
    codes = describe_scopes({"scopes": ["cases"], "roles": [role], "may_let_act": True})["at_work"]
    assert len(codes) == 2
    assert all(f"at-work.{code}" in catalogue.keys for catalogue in CATALOGUES.values() for code in codes)
