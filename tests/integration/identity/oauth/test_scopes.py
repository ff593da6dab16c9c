"""Which of the requested scopes a client gets, and which errors name the others."""

from __future__ import annotations

import pytest

from tests.support.identity.oauth_driver import claims_of

USUAL = "openid profile email address phone offline_access"
"""The scopes that a library asks for if it uses every scope of OpenID Connect."""


# Scopes of requests that a person authorizes


def test_a_scope_that_nobody_knows_is_ignored(signed_in):
    assert signed_in.authorize("rp-test", scope="openid address root")["scopes"] == ["openid"]
    assert signed_in.tokens("rp-test", scope="openid address root")["scope"] == "openid"


def test_openid_scopes_that_a_client_may_not_have_are_dropped(signed_in):
    client = signed_in.add_client(scopes=("openid", "email")).id
    assert signed_in.authorize(client, scope=USUAL)["scopes"] == ["openid", "email"]
    tokens = signed_in.tokens(client, scope=USUAL)
    assert tokens["scope"] == claims_of(tokens["access_token"])["scope"] == "openid email"
    assert "refresh_token" not in tokens
    assert "name" not in signed_in.userinfo(tokens["access_token"]).json


@pytest.mark.parametrize(
    ("scope", "wrong"),
    [
        ("openid cases", "cases"),
        ("openid events contacts email", "events contacts"),
        ("root", "root"),
        ("profile", "profile"),
        ('ro"ot\\ é', "ro?ot? ?"),
        ("x" * 300, "x" * 100),
    ],
)
def test_an_error_names_the_scope_that_is_wrong(signed_in, scope, wrong):
    client = signed_in.add_client(scopes=("openid", "email")).id
    for refused in (signed_in.refused(client, scope=scope), signed_in.push(client, scope=scope).json):
        assert refused["error"] == "invalid_scope"
        assert refused["error_description"].endswith(f": {wrong}")


def test_a_missing_scope_is_refused(signed_in):
    for scope in (None, "", " "):
        assert "Missing 'scope'" in signed_in.refused("rp-test", scope=scope)["error_description"]


def test_a_device_asks_by_the_same_rules(driver):
    assert driver.start_device(scope="openid address")["user_code"]
    refused = driver.as_client("kiosk", "device_authorization", scope="openid contacts").json
    assert (refused["error"], refused["error_description"][-8:]) == ("invalid_scope", "contacts")


def test_a_client_refreshes_with_the_scope_that_it_began_with(signed_in):
    tokens = signed_in.tokens("rp-test", scope=USUAL)
    refreshed = signed_in.refresh("rp-test", tokens["refresh_token"], scope=USUAL)
    assert refreshed.json["scope"] == tokens["scope"] == "openid profile email offline_access"
    wider = signed_in.refresh("rp-test", refreshed.json["refresh_token"], scope=f"{USUAL} cases").json
    assert (wider["error"], wider["error_description"][-5:]) == ("invalid_scope", "cases")


# Scopes of the client credentials grant


@pytest.mark.parametrize(("scope", "wrong"), [("cases evnts", "evnts"), ("contacts cases root", "contacts root")])
def test_a_wrong_client_credentials_scope_is_named_in_the_error(driver, scope, wrong):
    client = driver.add_client(grants=("client_credentials",), scopes=("cases", "events"), department="civil-affairs")
    refused = driver.as_client(client.id, "token", grant_type="client_credentials", scope=scope)
    assert (refused.status, refused.json["error"]) == (400, "invalid_scope")
    assert refused.json["error_description"].endswith(f": {wrong}")
