"""The scope `cases:report`: who can get it, and whom a site can name with it."""

from __future__ import annotations

from dataclasses import replace

import pytest

from onehall.contracts.actors import REPORT_SCOPE, Actor
from onehall.contracts.errors import InvalidInput, NotPermitted
from services.identity import commands
from services.identity.authentication.sessions import store as sessions
from services.identity.core import store
from services.identity.core.clients.domain import AUTHORIZATION_CODE, CLIENT_CREDENTIALS, DEVICE_CODE
from services.identity.oauth.report_consents import get_consenting_subject
from tests.support.identity.oauth_clients import register
from tests.support.identity.oauth_driver import claims_of

GRANTS = (AUTHORIZATION_CODE, CLIENT_CREDENTIALS)
SITE = {"grants": GRANTS, "scopes": ("openid", "cases", REPORT_SCOPE), "department": "tax"}


def sign_in(driver, site, scope=f"openid {REPORT_SCOPE}"):
    return claims_of(driver.tokens(site, scope=scope)["id_token"])["sub"]


def resolve(driver, site, sub, **changes):
    actor = replace(Actor(site, site, department="tax", scopes=(REPORT_SCOPE,)), **changes)
    with driver.database.transaction() as transaction:
        return get_consenting_subject(driver.tx(transaction, actor), sub)


@pytest.mark.parametrize("subject_type", ["public", "pairwise"])
def test_a_site_names_a_person_only_while_they_consent(signed_in, subject_type):
    site = register(signed_in, **SITE, subject_type=subject_type)
    subject = signed_in.actor.subject
    sub = sign_in(signed_in, site, "openid")
    assert resolve(signed_in, site, sub) is None

    assert REPORT_SCOPE in signed_in.authorize(site, scope=f"openid {REPORT_SCOPE}")["scopes"]
    signed_in.authorize(site, "deny", scope=f"openid {REPORT_SCOPE}")
    assert resolve(signed_in, site, sub) is None

    assert sign_in(signed_in, site) == sub
    assert resolve(signed_in, site, sub) == subject
    signed_in.tokens(site, scope="openid cases")
    assert resolve(signed_in, site, sub) == subject, "a later consent to something else keeps this one"

    with signed_in.database.transaction() as transaction:
        sessions.remove_consent(transaction, subject, site)
    sign_in(signed_in, site, "openid")
    assert resolve(signed_in, site, sub) is None


def test_a_site_names_nobody_by_an_id_that_it_did_not_get(signed_in):
    site = register(signed_in, **SITE, subject_type="pairwise")
    neighbour = register(signed_in, **SITE, subject_type="pairwise")
    sub = sign_in(signed_in, site)
    assert resolve(signed_in, neighbour, sub) is None, "the same sector shares the sub, but not the consent"
    for unknown in (signed_in.actor.subject, "invented", "", "\0"):
        assert resolve(signed_in, site, unknown) is None


def test_the_sub_follows_a_site_to_another_sector(signed_in):
    site = register(signed_in, **SITE, subject_type="pairwise")
    previous = sign_in(signed_in, site)
    with signed_in.database.transaction() as transaction:
        store.save_client(transaction, replace(store.get_client(transaction, site), sector="other.example"))
    sub = sign_in(signed_in, site)
    assert sub != previous
    assert resolve(signed_in, site, sub) == signed_in.actor.subject


def test_only_the_sites_own_token_can_ask(signed_in):
    site = register(signed_in, **SITE)
    sub = sign_in(signed_in, site)
    for changes in ({"subject": sub}, {"scopes": ("cases",)}, {"department": None}):
        with pytest.raises(NotPermitted):
            resolve(signed_in, site, sub, **changes)


def test_a_website_that_may_report_gets_no_other_scope_for_itself(driver):
    site = register(driver, department="tax")
    with driver.database.transaction() as transaction:
        commands.grant_to_client(transaction, site, [REPORT_SCOPE])
    assert driver.as_client(site, "token", grant_type=CLIENT_CREDENTIALS).json["scope"] == REPORT_SCOPE
    refused = driver.as_client(site, "token", grant_type=CLIENT_CREDENTIALS, scope="cases")
    assert refused.json["error"] == "invalid_scope"


def test_a_site_that_may_not_report_signs_people_in_without_the_scope(signed_in):
    site = register(signed_in, department="tax")
    tokens = signed_in.tokens(site, scope=f"openid {REPORT_SCOPE}")
    assert tokens["scope"] == "openid"
    assert resolve(signed_in, site, claims_of(tokens["id_token"])["sub"]) is None


@pytest.mark.parametrize(
    ("changes", "pointer"),
    [
        ({"first_party": True}, "/scopes"),
        ({"grants": (*GRANTS, DEVICE_CODE)}, "/scopes"),
        ({"grants": (CLIENT_CREDENTIALS,)}, "/grants"),
        ({"grants": (AUTHORIZATION_CODE,)}, "/grants"),
        ({"public": True}, "/grants"),
        ({"department": None}, "/department"),
        ({"hall": "civic-centre"}, "/hall"),
    ],
)
def test_the_scope_is_only_for_a_departments_site_that_asks_for_consent(driver, changes, pointer):
    with pytest.raises(InvalidInput) as refused:
        register(driver, **SITE | changes)
    assert [fault["pointer"] for fault in refused.value.faults] == [pointer]
