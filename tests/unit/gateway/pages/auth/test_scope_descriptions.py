"""How the consent page describes the OAuth scopes that a client requests."""

from __future__ import annotations

import pytest

from contracts.actors import STAFF_ROLES
from gateway.i18n import CATALOGUES
from gateway.pages.auth.scope_descriptions import told
from tests.support.gateway.fakes import FakeRpc, make_door

CONSENT = {
    "page": "consent",
    "client": "web",
    "scopes": ["openid", "cases"],
    "username": "wang",
    "redirect_uri": "https://rp.example/callback",
}


def shown(**more: object) -> str:
    door = make_door(FakeRpc({"identity.answer_authorization": CONSENT | more}))
    return door.get("/oauth/authorize?client_id=x", headers={"Accept-Language": "en"}).text


def test_the_page_says_all_that_the_scope_for_cases_opens() -> None:
    registered, stranger = shown(roles=[], may_let_act=True), shown(roles=[], may_let_act=False)
    for page in (registered, stranger):
        assert "see, submit, change and rate your applications" in page
        assert "get documents about you" in page
        assert "write to departments in your name" in page
        assert "Because of your work" not in page
    assert "let others act for you" in registered
    assert "let others act for you" not in stranger


def test_it_says_what_the_work_of_this_person_opens() -> None:
    page = shown(roles=["officer", "supervisor"], may_let_act=True)
    for said in ("Because of your work", "decide your department", "standard texts"):
        assert said in page
    without_cases = shown(roles=["officer"], may_let_act=True, scopes=["openid"])
    assert "see your role" in without_cases
    assert "decide your department" not in without_cases


@pytest.mark.parametrize("role", STAFF_ROLES)
def test_each_role_has_its_words(role: str) -> None:
    codes = told({"scopes": ["cases"], "roles": [role]})["at_work"]
    assert len(codes) == 2
    assert all(f"at-work.{code}" in catalogue.keys for catalogue in CATALOGUES.values() for code in codes)
