"""Pushed authorization requests (RFC 9126): checked at the push, opened once, by the client that pushed them."""

from __future__ import annotations

import pytest

from services.identity.oauth.endpoints.pushed_requests import LIFETIME, PREFIX, SIGN_IN_TIME
from tests.support.factories.dpop_proofs import make_key, make_proof
from tests.support.identity import oauth_driver
from tests.support.identity.oauth_driver import BASE, REDIRECTS, VERIFIER, login_page, race, returned


def used_up(page):
    return (page["page"], page["error"]) == ("error", "invalid_request_uri")


def test_a_client_gets_a_reference_that_is_good_for_a_minute_or_so(signed_in):
    reply = signed_in.push("web")
    assert (reply.status, reply.headers["Cache-Control"]) == (201, "no-store")
    assert reply.json["request_uri"].startswith(PREFIX)
    assert 60 <= reply.json["expires_in"] <= 90


def test_a_reference_stands_for_the_request(signed_in):
    params = returned(signed_in.open(signed_in.pushed_url("web")))
    assert params["state"] == "s t&ate"
    assert signed_in.exchange("web", params["code"]).status == 200


@pytest.mark.parametrize("client", ["app", "rp-test"])
def test_every_client_may_push(signed_in, client):
    url = signed_in.pushed_url(client, response_mode="form_post")
    assert returned(signed_in.open(url, decision="allow"))["code"]


def test_parameters_beside_the_request_uri_are_ignored(signed_in):
    url = signed_in.pushed_url("rp-test", scope="openid")
    page = signed_in.open(url + "&scope=openid+cases&redirect_uri=https://evil.example/&prompt=none&state=other")
    assert (page["page"], page["scopes"]) == ("consent", ["openid"])


# A pushed request can be used once, soon, and only by the client that has pushed it


def test_a_reference_is_used_once(signed_in):
    url = signed_in.pushed_url("web")
    assert "code" in returned(signed_in.open(url))
    assert used_up(signed_in.open(url))


@pytest.mark.parametrize("decision", [None, "deny"])
def test_an_error_uses_it_up_too(signed_in, decision):
    url = signed_in.pushed_url("rp-test", **({} if decision else {"prompt": "none"}))
    assert "error" in returned(signed_in.open(url, decision))
    assert used_up(signed_in.open(url))


@pytest.mark.parametrize("mode", ["query", "form_post"])
@pytest.mark.parametrize("decision", ["allow", "deny"])
def test_a_double_submit_gets_the_first_response(signed_in, decision, mode):
    url = signed_in.pushed_url("rp-test", response_mode=mode)
    first = signed_in.open(url, decision)
    assert signed_in.open(url, decision) == first
    session, signed_in.session = signed_in.session, None
    signed_in.sign_in(signed_in.account)
    assert used_up(signed_in.open(url, decision)), "another browser gets nothing"
    signed_in.session = session
    if decision == "allow":
        assert signed_in.exchange("rp-test", returned(first)["code"]).status == 200
        assert used_up(signed_in.open(url, decision)), "the client would lose its tokens if it used the code again"
    signed_in.after(minutes=1)
    assert used_up(signed_in.open(url, decision))


@pytest.mark.attack("a pushed authorization request is changed, guessed or reused")
def test_only_one_of_concurrent_uses_succeeds(signed_in):
    for _ in range(5):
        url = signed_in.pushed_url("web")
        pages = race(*(lambda url=url: signed_in.open(url) for _ in range(3)))
        assert sorted(page["page"] for page in pages) == ["error", "error", "redirect"]


@pytest.mark.attack("a pushed authorization request is changed, guessed or reused")
def test_a_reference_is_of_no_use_to_another_client(signed_in):
    url = signed_in.pushed_url("web")
    for other in ("app", "rp-test", "nobody", ""):
        assert used_up(signed_in.open(url.replace("client_id=web", f"client_id={other}")))
    assert "code" in returned(signed_in.open(url))


@pytest.mark.attack("a pushed authorization request is changed, guessed or reused")
@pytest.mark.parametrize("reference", ["", "x", "x" * 43, "\0"])
def test_nobody_guesses_a_reference(signed_in, reference):
    page = signed_in.authorize("web", request_uri=PREFIX + reference)
    assert page["page"] == "error"


def test_an_unopened_request_uri_expires(signed_in):
    url = signed_in.pushed_url("web")
    signed_in.after(seconds=LIFETIME.total_seconds())
    assert used_up(signed_in.open(url))


def test_a_person_has_time_to_sign_in(driver):
    url = driver.pushed_url("rp-test", prompt="login", login_hint="citizen")
    assert driver.open(url) == login_page("rp-test") | {"login_hint": "citizen"}
    driver.after(seconds=SIGN_IN_TIME.total_seconds() - 1)
    driver.sign_in(driver.register(), request=url)
    assert driver.open(url)["page"] == "consent"
    assert "code" in returned(driver.open(url, decision="allow"))


def test_an_opened_request_uri_expires_after_the_sign_in_time(driver):
    url = driver.pushed_url("web")
    assert driver.open(url) == login_page("web")
    driver.after(seconds=SIGN_IN_TIME.total_seconds())
    assert used_up(driver.open(url))


# All that the authorization endpoint would refuse is refused at the push


@pytest.mark.parametrize(
    ("changes", "error"),
    [
        ({"redirect_uri": "https://evil.example/cb"}, "invalid_request"),
        ({"redirect_uri": None}, "invalid_request"),
        ({"response_type": "token"}, "unsupported_response_type"),
        ({"response_type": None}, "invalid_request"),
        ({"scope": "root"}, "invalid_scope"),
        ({"scope": "openid contacts"}, "invalid_scope"),
        ({"code_challenge": None, "code_challenge_method": None}, "invalid_request"),
        ({"code_challenge_method": "plain"}, "invalid_request"),
        ({"response_mode": "fragment"}, "invalid_request"),
        ({"prompt": "create"}, "invalid_request"),
        ({"max_age": "soon"}, "invalid_request"),
        ({"claims": "{"}, "invalid_request"),
        ({"resource": "urn:other"}, "invalid_target"),
        ({"request": "e30."}, "request_not_supported"),
        ({"request_uri": PREFIX + "x"}, "invalid_request"),
        ({"client_id": "app"}, "invalid_request"),
        ({"state": "x" * 16_000}, "invalid_request"),
        ({"state": "\0"}, "invalid_request"),
    ],
)
def test_an_error_is_returned_to_the_client_that_pushes(signed_in, changes, error):
    reply = signed_in.push("rp-test", **changes)
    assert (reply.status, reply.json["error"]) == (400, error)
    assert not {"Location", "state"} & (reply.headers.keys() | reply.json.keys())


def test_a_code_may_be_bound_to_a_key_at_the_push(signed_in):
    key, other = make_key(), make_key()
    form, now = signed_in.parameters("app"), signed_in.now.timestamp()

    def push(proof_key, **more):
        proof = make_proof(proof_key, "POST", f"{BASE}/oauth/par", now=now)
        return signed_in.call("par", form | more, dpop=proof)

    url = f"{BASE}/oauth/authorize?client_id=app&request_uri={push(key).json['request_uri']}"
    code = returned(signed_in.open(url))["code"]
    token_form = {
        "grant_type": "authorization_code",
        "code": code,
        "redirect_uri": REDIRECTS["app"],
        "client_id": "app",
    }
    proof = make_proof(other, "POST", f"{BASE}/oauth/token", now=now)
    assert signed_in.call("token", token_form | {"code_verifier": VERIFIER}, dpop=proof).status == 400
    refused = push(key, dpop_jkt=other.thumbprint())
    assert (refused.status, refused.json["error"]) == (400, "invalid_dpop_proof")
    assert push(key, dpop_jkt=key.thumbprint()).status == 201


@pytest.mark.parametrize("secret", ["", "wrong"])
def test_pushing_requires_client_authentication(signed_in, secret):
    form = signed_in.parameters("web") | {"client_secret": secret}
    reply = signed_in.call("par", form)
    assert (reply.status, reply.json["error"]) == (401, "invalid_client")


def test_a_secret_is_not_stored_with_the_request(signed_in, seeded):
    form = signed_in.parameters("web") | {"client_secret": oauth_driver.SECRETS["web"]}
    reply = signed_in.call("par", form)
    url = f"{BASE}/oauth/authorize?client_id=web&request_uri={reply.json['request_uri']}"
    with seeded.transaction() as transaction:
        stored = transaction.exec_driver_sql("SELECT string_agg(parameters, ' ') FROM pushed_requests").scalar()
    assert oauth_driver.SECRETS["web"] not in stored
    assert "code" in returned(signed_in.open(url))


# Clients that must push


def test_a_client_that_requires_par_gets_no_code_without_it(signed_in):
    client = signed_in.add_client(require_par=True).id
    assert signed_in.refused(client)["error"] == "invalid_request"
    assert signed_in.refused(client, prompt="none")["error"] == "invalid_request"
    url = signed_in.pushed_url(client)
    assert signed_in.open(url)["page"] == "consent"
    assert "code" in returned(signed_in.open(url, decision="allow"))
