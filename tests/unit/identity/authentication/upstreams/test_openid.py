"""What an external OpenID provider may send, and what we trust. The provider here is a function."""

from __future__ import annotations

import asyncio
import base64
from datetime import timedelta
from urllib.parse import parse_qs, urlsplit

import httpx2
import pytest
from joserfc import jwt
from joserfc.jwk import ECKey, OctKey
from pydantic import ValidationError

from services.identity.authentication.upstreams.base import (
    CodeRefused,
    Declined,
    RefusesUs,
    SignIn,
    Slow,
    Unavailable,
    Unreadable,
    UpstreamError,
    WrongToken,
)
from services.identity.authentication.upstreams.providers.openid import OpenIdOptions
from tests.support.identity.openid_provider import ES, ID_NUMBER, NOW, RS, SIGN_IN, Provider


@pytest.fixture
def provider() -> Provider:
    return Provider()


def test_authorization_code_flow_with_pkce_returns_the_person(provider):
    url = urlsplit(asyncio.run(provider.upstream.login_url(SIGN_IN)))
    params = {name: value for name, (value,) in parse_qs(url.query).items()}
    assert (url.netloc, url.path) == ("login.example", "/realms/city/auth")
    assert params["state"] == SIGN_IN.state
    assert params["code_challenge_method"] == "S256"
    assert SIGN_IN.verifier not in url.query
    assert "prompt" not in params

    person = provider.person(code="c")
    assert (person.subject, person.name) == ("p-1", "王小明")
    assert person.signed_in_at == NOW - timedelta(minutes=1)
    (exchange,) = [request for request in provider.asked if request.url.path.endswith("/token")]
    form = parse_qs(exchange.content.decode())
    assert form["code_verifier"] == [SIGN_IN.verifier]
    assert exchange.headers["authorization"] == "Basic b25laGFsbDpzJTNBMQ=="


def test_fresh_sign_in_sends_prompt_login_and_max_age_0(provider):
    fresh = SignIn(SIGN_IN.state, SIGN_IN.callback, SIGN_IN.nonce, SIGN_IN.verifier, is_fresh=True)
    params = parse_qs(urlsplit(asyncio.run(provider.upstream.login_url(fresh))).query)
    assert (params["prompt"], params["max_age"]) == (["login"], ["0"])


@pytest.mark.parametrize("key", [ES, RS], ids=["ES256", "RS256"])
def test_rotated_key_with_the_same_kid_is_fetched_again(key):
    provider = Provider(key)
    provider.person()
    provider.key = type(key).generate_key("P-256" if key is ES else 2048, {"kid": "1"})
    assert provider.person().subject == "p-1"
    assert provider.count("/keys") == 2


@pytest.mark.attack("an external login's token is forged, or was issued for another client or sign-in")
@pytest.mark.parametrize(
    "claims",
    [
        {"aud": "another", "azp": "onehall"},
        {"aud": ["another"]},
        {"aud": ["onehall", "another"]},
        {"aud": "onehall", "azp": "another"},
        {"iss": "https://login.example"},
        {"sub": ""},
        {"sub": None},
        {"sub": 7},
        {"nonce": "of another sign-in"},
        {"nonce": None},
        {"exp": None},
        {"iat": "today"},
        {"iat": int(NOW.timestamp()) - 3600},
        {"exp": int(NOW.timestamp()) - 3600},
    ],
    ids=str,
)
def test_a_token_that_is_not_for_us_signs_nobody_in(provider, claims):
    provider.claims |= claims
    with pytest.raises(WrongToken):
        provider.person()


def test_token_with_several_audiences_is_accepted_if_azp_is_ours(provider):
    provider.claims |= {"aud": ["onehall", "another"], "azp": "onehall"}
    assert provider.person().subject == "p-1"


@pytest.mark.attack("an external login's token is forged, or was issued for another client or sign-in")
def test_a_token_that_others_have_signed_signs_nobody_in(provider):
    header, claims, _ = provider.token().split(".")
    of_nobody = base64.urlsafe_b64encode(b'{"alg":"none"}').decode().rstrip("=")
    with_public_key = jwt.encode(
        {"alg": "HS256"}, provider.claims, OctKey.import_key(ES.as_dict(private=False)["x"]), ["HS256"]
    )
    stranger = Provider(ECKey.generate_key("P-256", {"kid": "1"})).token()
    for token in (stranger, f"{of_nobody}.{claims}.", f"{header}.{claims}.", with_public_key, "a.b", ""):
        provider.answers["token"] = httpx2.Response(200, json={"id_token": token})
        with pytest.raises(WrongToken):
            provider.person()


@pytest.mark.parametrize("minutes", [-10, 10])
def test_clock_skew_of_ten_minutes_is_tolerated(provider, minutes):
    there = int((NOW + timedelta(minutes=minutes)).timestamp())
    provider.claims |= {"iat": there, "exp": there + 300, "auth_time": there - 60}
    assert provider.person().signed_in_at == NOW - timedelta(minutes=1)


def test_a_document_counts_only_if_the_provider_has_checked_it():
    for acr, number, face in ((None, None, False), ("1", None, False), ("2", ID_NUMBER, False), ("3", ID_NUMBER, True)):
        provider = Provider(document_claim="id_number", checked_levels="2 3", face_levels="3")
        provider.claims["acr"] = acr
        person = provider.person()
        assert person.document == (("id_number", number) if number else None)
        assert person.has_shown_face == face


def test_claims_from_the_userinfo_endpoint_are_used():
    provider = Provider(
        document_claim="id_number", checked_levels="2", scope="openid profile phone email", are_addresses_checked=True
    )
    provider.claims |= {"id_number": ID_NUMBER}
    userinfo = {"sub": "p-1", "acr": "2", "phone_number": "+8613812345678", "phone_number_verified": True}
    provider.answers["me"] = httpx2.Response(
        200, json=userinfo | {"email": "wang@example.org", "email_verified": False}
    )
    person = provider.person()
    assert (person.document, person.phone, person.email) == (("id_number", ID_NUMBER), "+8613812345678", None)


def test_userinfo_is_not_requested_if_the_token_suffices(provider):
    provider.person()
    assert provider.count("/me") == 0


def test_userinfo_about_another_subject_is_rejected():
    provider = Provider(document_claim="id_number", checked_levels="*")
    provider.answers["me"] = httpx2.Response(200, json={"sub": "p-2", "id_number": ID_NUMBER})
    with pytest.raises(WrongToken):
        provider.person()


@pytest.mark.parametrize(
    ("response", "error"),
    [
        (httpx2.ConnectError("no way"), Unavailable),
        (httpx2.ReadTimeout("too late"), Slow),
        (httpx2.Response(503, text="down"), Unavailable),
        (httpx2.Response(200, text="<html>"), Unreadable),
        (httpx2.Response(200, json=[1]), Unreadable),
        (httpx2.Response(401, json={"error": "invalid_client"}), RefusesUs),
        (httpx2.Response(400, json={"error": "unauthorized_client"}), RefusesUs),
        (httpx2.Response(400, json={"error": "invalid_grant"}), CodeRefused),
        (httpx2.Response(200, json={"access_token": "a"}), WrongToken),
    ],
    ids=str,
)
def test_each_token_failure_has_its_error_and_the_code_is_not_retried(provider, response, error):
    provider.answers["token"] = response
    with pytest.raises(error) as raised:
        provider.person()
    assert "no way" not in str(raised.value)
    assert provider.count("/token") == 1


@pytest.mark.parametrize(
    ("callback_params", "error"),
    [
        ({"error": "access_denied"}, Declined),
        ({"error": "temporarily_unavailable"}, Unavailable),
        ({"error": "invalid_scope"}, RefusesUs),
        ({"error": "姓名 王小明"}, RefusesUs),
        ({"state": "s"}, CodeRefused),
        ({"code": "c", "iss": "https://other.example"}, CodeRefused),
    ],
    ids=str,
)
def test_callback_without_a_valid_code_makes_no_token_request(provider, callback_params, error):
    with pytest.raises(error) as raised:
        provider.person(**callback_params)
    assert "王" not in raised.value.reason
    assert provider.count("/token") == 0


@pytest.mark.parametrize(
    "changed", [{"issuer": "https://other.example"}, {"token_endpoint": "http://login.example/token"}, {"jwks_uri": 1}]
)
def test_a_discovery_document_that_is_wrong_is_named(provider, changed):
    provider.discovery |= changed
    with pytest.raises(Unreadable) as raised:
        asyncio.run(provider.upstream.health_check())
    assert raised.value.reason == next(iter(changed))


def test_cached_discovery_document_is_used_while_its_endpoint_is_down(provider):
    provider.person()
    provider.upstream._cached_discovery = (provider.discovery, NOW - timedelta(minutes=1))
    provider.answers["openid-configuration"] = httpx2.Response(503)
    assert provider.person().subject == "p-1"


@pytest.mark.parametrize("issuer", ["http://login.example", "login.example", "https://me:secret@login.example"])
def test_issuer_must_be_https_without_credentials(issuer):
    with pytest.raises(ValidationError):
        OpenIdOptions(issuer=issuer, client_id="onehall")


def test_each_error_class_has_its_own_code():
    words = [error.word for error in UpstreamError.__subclasses__()]
    assert sorted(words) == ["away", "refuses-us", "slow", "unreadable", "wrong-token"]
