"""Other people's OpenID libraries send many things by themselves. The standards say which of them we must accept or
ignore."""

from __future__ import annotations

import json

import pytest

from services.identity.core.encryption import hash_secret
from services.identity.core.identifiers import store
from services.identity.core.identifiers.domain import Particulars
from tests.support.identity.oauth_driver import SECRETS, basic, claims_of, login_page, mail_of, returned

# Parameters


@pytest.mark.parametrize(
    "changes",
    [
        {"display": "popup", "claims_locales": "zh", "audience": "https://rp.example", "utm_source": "x"},
        {"display": "hologram", "ui_locales": "xx-Nowhere"},
        {"prompt": "", "max_age": "", "claims": "", "response_mode": "", "request": "", "id_token_hint": ""},
        {"max_age": "2147483647"},
        {"max_age": "9" * 20},
        {"claims": json.dumps({"userinfo": None, "id_token": None, "verified_claims": 1})},
        {"claims": json.dumps({"userinfo": {"name#zh-Hans": None, "address": {"essential": True}}})},
    ],
)
def test_unknown_and_empty_parameters_are_ignored(signed_in, changes):
    assert "code" in returned(signed_in.authorize("web", **changes))


def test_an_empty_repeated_parameter_is_ignored(signed_in):
    assert "code" in returned(signed_in.open(signed_in.url("web") + "&client_id=&scope="))


def test_max_age_is_still_enforced(signed_in):
    signed_in.after(seconds=5)
    assert signed_in.authorize("web", max_age="4") == login_page("web")


@pytest.mark.parametrize(
    "content_type", ["application/x-www-form-urlencoded;charset=UTF-8", "Application/X-WWW-Form-Urlencoded"]
)
def test_a_form_is_a_form_however_its_type_is_written(signed_in, content_type):
    headers = {"AUTHORIZATION": basic("web", SECRETS["web"]), "CONTENT-TYPE": content_type}
    assert signed_in.call("revoke", {"token": "x", "more": "y"}, **headers).status == 200


@pytest.mark.parametrize("sent", ["p+q%20r/=&s", "p%2Bq%2520r%2F%3D%26s"], ids=["as it is", "encoded"])
def test_a_secret_in_the_header_may_be_encoded_or_not(driver, sent):
    client = driver.add_client(secret_hash=hash_secret("p+q%20r/=&s"))
    assert driver.call("revoke", {"token": "x"}, authorization=basic(client.id, sent)).status == 200
    assert driver.call("revoke", {"token": "x"}, authorization=basic(client.id, "p q r/=&s")).status == 401


def test_a_public_client_may_write_the_header_without_a_secret(driver):
    public = driver.add_client(secret_hash=None, auth_methods=("none",)).id
    assert driver.call("revoke", {"token": "x"}, authorization=basic(public, "")).status == 200
    assert driver.call("revoke", {"token": "x"}, authorization=basic(public, "x")).status == 401
    assert driver.call("revoke", {"token": "x"}, authorization=basic("web", "")).status == 401


# Mail addresses


@pytest.mark.parametrize("is_verified", [True, False])
def test_a_mail_address_comes_with_whether_it_was_verified(signed_in, is_verified):
    mail, subject = mail_of(signed_in.account), signed_in.account.subject
    confirmed_at = signed_in.now if is_verified else None
    with signed_in.database.transaction() as transaction:
        store.save(transaction, signed_in.vault, subject, Particulars(email=mail), confirmed_at)
    expected = {"email": mail, "email_verified": is_verified}
    by_scope = signed_in.tokens("rp-test", scope="openid email")
    assert signed_in.userinfo(by_scope["access_token"]).json == {"sub": subject} | expected
    claims = json.dumps({"userinfo": {"email": None}, "id_token": {"email": None}})
    by_name = signed_in.tokens("rp-test", scope="openid", claims=claims)
    assert signed_in.userinfo(by_name["access_token"]).json == {"sub": subject} | expected
    assert claims_of(by_name["id_token"]).items() >= expected.items()
