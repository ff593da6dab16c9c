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

from services.identity.upstreams.base import (
    Away,
    CodeRefused,
    Declined,
    Fault,
    RefusesUs,
    SignIn,
    Slow,
    Unreadable,
    WrongToken,
)
from services.identity.upstreams.providers.openid import OpenIdOptions
from tests.support.identity.openid_provider import ES, ID_NUMBER, NOW, RS, SIGN_IN, Provider


@pytest.fixture
def provider() -> Provider:
    return Provider()


def test_the_browser_leaves_with_a_challenge_and_comes_back_as_somebody(provider):
    address = urlsplit(asyncio.run(provider.upstream.address_for(SIGN_IN)))
    asked = {name: value for name, (value,) in parse_qs(address.query).items()}
    assert (address.netloc, address.path) == ("login.example", "/realms/city/auth")
    assert asked["state"] == SIGN_IN.state
    assert asked["code_challenge_method"] == "S256"
    assert SIGN_IN.verifier not in address.query
    assert "prompt" not in asked

    person = provider.person(code="c")
    assert (person.subject, person.name) == ("p-1", "王小明")
    assert person.signed_in_at == NOW - timedelta(minutes=1)
    (exchange,) = [request for request in provider.asked if request.url.path.endswith("/token")]
    form = parse_qs(exchange.content.decode())
    assert form["code_verifier"] == [SIGN_IN.verifier]
    assert exchange.headers["authorization"] == "Basic b25laGFsbDpzJTNBMQ=="


def test_somebody_who_must_prove_again_who_they_are_is_asked_there(provider):
    fresh = SignIn(SIGN_IN.state, SIGN_IN.callback, SIGN_IN.nonce, SIGN_IN.verifier, is_fresh=True)
    asked = parse_qs(urlsplit(asyncio.run(provider.upstream.address_for(fresh))).query)
    assert (asked["prompt"], asked["max_age"]) == (["login"], ["0"])


@pytest.mark.parametrize("key", [ES, RS], ids=["ES256", "RS256"])
def test_new_keys_under_the_old_name_are_read(key):
    provider = Provider(key)
    provider.person()
    provider.key = type(key).generate_key("P-256" if key is ES else 2048, {"kid": "1"})
    assert provider.person().subject == "p-1"
    assert provider.count("/keys") == 2


@pytest.mark.attack("a token of that login for another program or sign-in, or signed by a stranger, is used")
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


def test_a_token_for_several_clients_is_ours_if_it_says_so(provider):
    provider.claims |= {"aud": ["onehall", "another"], "azp": "onehall"}
    assert provider.person().subject == "p-1"


@pytest.mark.attack("a token of that login for another program or sign-in, or signed by a stranger, is used")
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
def test_a_clock_that_is_ten_minutes_wrong_does_no_harm(provider, minutes):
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


def test_what_the_provider_tells_only_at_its_userinfo_endpoint_counts_too():
    provider = Provider(document_claim="id_number", checked_levels="2", scope="openid profile phone email")
    provider.claims |= {"id_number": ID_NUMBER}
    told = {"sub": "p-1", "acr": "2", "phone_number": "+8613812345678", "phone_number_verified": True}
    provider.answers["me"] = httpx2.Response(200, json=told | {"email": "wang@example.org", "email_verified": False})
    person = provider.person()
    assert (person.document, person.phone, person.email) == (("id_number", ID_NUMBER), "+8613812345678", None)


def test_what_the_token_tells_is_not_asked_for_again(provider):
    provider.person()
    assert provider.count("/me") == 0


def test_an_answer_about_somebody_else_is_not_used():
    provider = Provider(document_claim="id_number", checked_levels="*")
    provider.answers["me"] = httpx2.Response(200, json={"sub": "p-2", "id_number": ID_NUMBER})
    with pytest.raises(WrongToken):
        provider.person()


@pytest.mark.parametrize(
    ("answer", "error"),
    [
        (httpx2.ConnectError("no way"), Away),
        (httpx2.ReadTimeout("too late"), Slow),
        (httpx2.Response(503, text="down"), Away),
        (httpx2.Response(200, text="<html>"), Unreadable),
        (httpx2.Response(200, json=[1]), Unreadable),
        (httpx2.Response(401, json={"error": "invalid_client"}), RefusesUs),
        (httpx2.Response(400, json={"error": "unauthorized_client"}), RefusesUs),
        (httpx2.Response(400, json={"error": "invalid_grant"}), CodeRefused),
        (httpx2.Response(200, json={"access_token": "a"}), WrongToken),
    ],
    ids=str,
)
def test_each_fault_has_its_name_and_no_code_is_sent_twice(provider, answer, error):
    provider.answers["token"] = answer
    with pytest.raises(error) as raised:
        provider.person()
    assert "no way" not in str(raised.value)
    assert provider.count("/token") == 1


@pytest.mark.parametrize(
    ("brought", "error"),
    [
        ({"error": "access_denied"}, Declined),
        ({"error": "temporarily_unavailable"}, Away),
        ({"error": "invalid_scope"}, RefusesUs),
        ({"error": "姓名 王小明"}, RefusesUs),
        ({"state": "s"}, CodeRefused),
        ({"code": "c", "iss": "https://other.example"}, CodeRefused),
    ],
    ids=str,
)
def test_nothing_is_asked_for_a_browser_that_brings_no_code_of_the_provider(provider, brought, error):
    with pytest.raises(error) as raised:
        provider.person(**brought)
    assert "王" not in raised.value.reason
    assert provider.count("/token") == 0


@pytest.mark.parametrize(
    "changed", [{"issuer": "https://other.example"}, {"token_endpoint": "http://login.example/token"}, {"jwks_uri": 1}]
)
def test_a_discovery_document_that_is_wrong_is_named(provider, changed):
    provider.discovery |= changed
    with pytest.raises(Unreadable) as raised:
        asyncio.run(provider.upstream.look())
    assert raised.value.reason == next(iter(changed))


def test_what_was_discovered_is_still_known_when_the_document_is_away(provider):
    provider.person()
    provider.upstream._known = (provider.discovery, NOW - timedelta(minutes=1))
    provider.answers["openid-configuration"] = httpx2.Response(503)
    assert provider.person().subject == "p-1"


@pytest.mark.parametrize("issuer", ["http://login.example", "login.example", "https://me:secret@login.example"])
def test_only_a_sealed_way_leads_to_a_provider(issuer):
    with pytest.raises(ValidationError):
        OpenIdOptions(issuer=issuer, client_id="onehall")


def test_all_faults_are_told_apart():
    words = [fault.word for fault in Fault.__subclasses__()]
    assert sorted(words) == ["away", "refuses-us", "slow", "unreadable", "wrong-token"]
