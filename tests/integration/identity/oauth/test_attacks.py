"""Attacks on the provider that no other file of tests is about. tests/attacks.md lists them all."""

from __future__ import annotations

import secrets
from typing import Any
from urllib.parse import parse_qs, urlsplit

import pytest

from chassis.util import request_context
from services.identity.authentication.otp import commands as codes
from services.identity.authentication.otp.domain import Recipient
from services.identity.core.key_derivation import LimitKeys
from services.identity.core.rate_limits import store
from services.identity.core.rate_limits.domain import PROTOCOL_IP
from tests.support.checks.sql_counter import counting
from tests.support.identity.oauth_driver import BASE, CHALLENGE, COOKIE_KEY, REDIRECTS, VERIFIER, returned


def error_of(reply: Any) -> str:
    assert 400 <= reply.status < 500
    return str(reply.json["error"])


# PKCE downgrade (RFC 7636, RFC 9700 section 2.1.1): the challenge is in the URL, where others may read it


@pytest.mark.attack("a code is injected into another sign-in, or PKCE is downgraded or left out")
@pytest.mark.parametrize(
    "form",
    [
        {"code_verifier": CHALLENGE},
        {"code_verifier": CHALLENGE, "code_challenge_method": "plain"},
        {"code_verifier": CHALLENGE, "code_challenge": CHALLENGE, "code_challenge_method": "plain"},
    ],
)
@pytest.mark.parametrize("client", ["web", "app"])
def test_the_challenge_is_no_verifier(signed_in, client, form):
    assert error_of(signed_in.exchange(client, signed_in.code(client), **form)) == "invalid_grant"


@pytest.mark.attack("a code is injected into another sign-in, or PKCE is downgraded or left out")
@pytest.mark.parametrize("client", ["web", "app", "rp-test"])
def test_no_code_is_redeemed_without_a_verifier(signed_in, client):
    form = {"code": signed_in.code(client), "redirect_uri": REDIRECTS[client]}
    reply = signed_in.as_client(client, "token", grant_type="authorization_code", **form)
    assert error_of(reply) == "invalid_request"


@pytest.mark.attack("a code is injected into another sign-in, or PKCE is downgraded or left out")
def test_a_code_that_was_put_into_anothers_sign_in_gives_nothing(signed_in):
    """Code injection: the attacker's code reaches the victim's client, which sends the verifier of its own request."""
    stolen = signed_in.code("app")
    assert error_of(signed_in.exchange("app", stolen, code_verifier="v" * 42 + "w")) == "invalid_grant"
    # the thief has no verifier, and after this the code cannot be used any more
    assert error_of(signed_in.exchange("app", stolen, code_verifier=VERIFIER)) == "invalid_grant"


# What was pushed cannot be changed on its way through the browser (RFC 9126, section 7)


@pytest.mark.attack("a pushed authorization request is changed, guessed or reused")
@pytest.mark.parametrize(
    "beside",
    [
        {"redirect_uri": "https://evil.example/callback"},
        {"code_challenge": "A" * 43, "code_challenge_method": "plain"},
        {"scope": "openid profile email offline_access cases"},
        {"response_mode": "form_post"},
        {"state": "planted"},
    ],
)
def test_parameters_beside_a_pushed_request_are_not_read(signed_in, beside):
    url = signed_in.pushed_url("web", scope="openid", state="own")
    page = signed_in.open(url + "".join(f"&{name}={value}" for name, value in beside.items()))
    assert page["page"] == "redirect"
    assert page["location"].startswith(f"{REDIRECTS['web']}?")
    params = returned(page)
    assert params["state"] == "own"
    reply = signed_in.exchange("web", params["code"])
    assert (reply.status, reply.json["scope"]) == (200, "openid")


@pytest.mark.attack("a redirect URI differs in suffix, path, fragment, user, case or port")
@pytest.mark.parametrize(
    "trick",
    ["{0}.evil.example", "{0}/", "{0}#a", "http://user@127.0.0.1:9555/callback", "http://127.0.0.1:9555/CALLBACK"],
)
def test_a_pushed_redirect_uri_must_match_exactly(signed_in, trick):
    reply = signed_in.push("rp-test", redirect_uri=trick.format(REDIRECTS["rp-test"]))
    assert reply.status == 400
    assert "request_uri" not in reply.json


@pytest.mark.attack("a redirect URI differs in suffix, path, fragment, user, case or port")
@pytest.mark.parametrize(
    "trick", ["{0}/", "{0}?a=b", "{0}.evil.example", "http://127.0.0.1:9555/CALLBACK", "http://127.0.0.1:9556/callback"]
)
def test_a_code_is_redeemed_only_with_its_exact_redirect_uri(signed_in, trick):
    uri = trick.format(REDIRECTS["rp-test"])
    assert error_of(signed_in.exchange("rp-test", signed_in.code("rp-test"), redirect_uri=uri)) == "invalid_grant"


# Mix-up (RFC 9207): every response names its issuer, errors included, whichever way the response is sent


@pytest.mark.attack("issuers are mixed up")
@pytest.mark.parametrize("mode", ["query", "form_post"])
@pytest.mark.parametrize("changes", [{}, {"scope": "openid contacts"}, {"prompt": "none", "max_age": "0"}])
def test_every_response_names_its_issuer(signed_in, mode, changes):
    page = signed_in.authorize("web", response_mode=mode, **changes)
    fields = dict(page["fields"]) if mode == "form_post" else parse_qs(urlsplit(page["location"]).query)
    assert fields["iss"] in (BASE, [BASE])


@pytest.mark.attack("open redirect")
@pytest.mark.parametrize("changes", [{}, {"scope": "openid"}, {"response_mode": "form_post"}])
def test_a_signed_out_visitor_is_never_redirected_to_a_client(driver, changes):
    """Open redirect: somebody who is not signed in always sees our own page first."""
    assert driver.authorize("rp-test", **changes)["page"] == "login"


# Guessing at the token endpoint


@pytest.mark.attack("codes, refresh tokens or device codes are guessed")
@pytest.mark.parametrize(
    "form",
    [
        {
            "grant_type": "authorization_code",
            "code": "guess",
            "redirect_uri": REDIRECTS["app"],
            "code_verifier": VERIFIER,
        },
        {"grant_type": "refresh_token", "refresh_token": "guess"},
        {"grant_type": "urn:ietf:params:oauth:grant-type:device_code", "device_code": "guess"},
    ],
    ids=["codes", "refresh tokens", "device codes"],
)
def test_guessing_at_the_token_endpoint_is_rate_limited_per_ip(driver, form):
    keys = driver.limit_keys = LimitKeys(COOKIE_KEY)
    token = request_context.client_ip.set(f"2001:db8:{secrets.token_hex(2)}:{secrets.token_hex(2)}::1")
    try:
        client = "kiosk" if "device_code" in form else "app"
        assert driver.as_client(client, "token", **form).status == 400
        buckets = keys.of_ip(PROTOCOL_IP)
        with driver.database.transaction() as session:
            while not store.take(session, buckets, driver.now):
                pass
        stopped = driver.as_client(client, "token", **form)
        assert (stopped.status, stopped.headers["Retry-After"]) == (429, "1")
    finally:
        request_context.client_ip.reset(token)


# Enumeration: responses and work are the same whether an account exists or not


@pytest.mark.attack("a request for a one-time code reveals an account")
def test_a_code_request_is_the_same_work_for_known_and_unknown_recipients(driver):
    def ask(kind):
        with counting(driver.database) as statements, driver.database.transaction() as session:
            challenge = codes.issue_code(driver.tx(session), Recipient(secrets.token_hex(8), kind), "test")
        return len(challenge), list(statements)

    length, unknown_statements = ask(None)
    known_length, known_statements = ask("mail")
    assert length == known_length
    # the only difference is the event, which takes one insert
    assert [each for each in known_statements if "outbox" not in each] == unknown_statements
    assert len(known_statements) - len(unknown_statements) == 1
