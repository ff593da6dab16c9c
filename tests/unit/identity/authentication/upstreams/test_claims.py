"""OpenID providers send tokens and claims in many shapes, and refuse tokens in many ways."""

from __future__ import annotations

import asyncio
import base64
import json
from dataclasses import replace
from datetime import UTC, datetime
from typing import Any
from urllib.parse import parse_qsl, urlsplit

import httpx2
import pytest
from joserfc import jws
from joserfc.jwk import ECKey

from services.identity.authentication.upstreams.base import (
    CodeRefused,
    RefusesUs,
    SignIn,
    Unavailable,
    Unreadable,
    WrongToken,
)
from tests.support.identity.openid_provider import ES, ID_NUMBER, ISSUER, SIGN_IN, Provider

STRANGER = ECKey.generate_key("P-256", {"kid": "1"})


def signed(claims: dict[str, Any], key: ECKey = ES, **header: Any) -> str:
    """Return a JWT with any header. The library would refuse to write some of them."""

    def encoded(part: bytes) -> str:
        return base64.urlsafe_b64encode(part).decode().rstrip("=")

    text = ".".join(encoded(json.dumps(part).encode()) for part in ({"alg": "ES256", "kid": "1"} | header, claims))
    return f"{text}.{encoded(jws.JWSRegistry.algorithms['ES256'].sign(text.encode(), key))}"


def with_token(key: ECKey = ES, **header: Any) -> Provider:
    provider = Provider()
    provider.answers["token"] = httpx2.Response(200, json={"id_token": signed(provider.claims, key, **header)})
    return provider


def person_with(claims: dict[str, Any], **options: Any) -> Any:
    provider = Provider(**options)
    provider.claims |= claims
    return provider.person()


def request_of(provider: Provider, sign_in: SignIn = SIGN_IN) -> dict[str, str]:
    return dict(parse_qsl(urlsplit(asyncio.run(provider.upstream.login_url(sign_in))).query))


# Signatures


@pytest.mark.parametrize(
    "header",
    [{"client_id": "onehall"}, {"jwk": ES.as_dict(private=False)}, {"x5c": ["A" * 2_000] * 3}, {"jku": 1, "b64": True}],
    ids=lambda header: "+".join(header),
)
def test_more_in_a_header_is_ignored(header):
    assert with_token(**header).person().subject == "p-1"


@pytest.mark.attack("an external login's token is forged, or was issued for another client or sign-in")
@pytest.mark.parametrize(
    ("key", "header"),
    [(STRANGER, {"jwk": STRANGER.as_dict(private=False)}), (ES, {"crit": ["zone"], "zone": 1}), (ES, {"alg": []})],
    ids=["own key", "crit", "alg"],
)
def test_a_header_brings_no_key_and_no_extension(key, header):
    with pytest.raises(WrongToken):
        with_token(key, **header).person()


def test_a_published_key_needs_no_id_and_may_be_described_in_any_way():
    provider = with_token()
    provider.answers["keys"] = httpx2.Response(
        200, json={"keys": [ES.as_dict(private=False) | {"kid": None, "x5c": ""}]}
    )
    assert provider.person().subject == "p-1"


def signing_userinfo(key: ECKey = ES, **claims: Any) -> Provider:
    provider = Provider(document_claim="id_number", checked_levels="*")
    token = signed({"sub": "p-1", "iss": ISSUER, "aud": "onehall", "id_number": ID_NUMBER} | claims, key)
    provider.answers["me"] = httpx2.Response(200, text=token, headers={"content-type": "application/jwt"})
    return provider


def test_userinfo_may_be_signed():
    assert signing_userinfo().person().document == ("id_number", ID_NUMBER)


@pytest.mark.parametrize(
    ("key", "claims"),
    [(STRANGER, {}), (ES, {"aud": "another"}), (ES, {"iss": "https://x.example"}), (ES, {"sub": "2"})],
)
def test_signed_userinfo_must_be_from_there_for_us_and_about_this_person(key, claims):
    with pytest.raises(WrongToken):
        signing_userinfo(key, **claims).person()


# Claims


@pytest.mark.parametrize(
    ("flag", "counts"), [(True, True), ("true", True), ("True", True), ("false", False), (1, False)]
)
def test_booleans_may_be_quoted(flag, counts):
    claims = {"email": "a@example.org", "email_verified": flag, "phone_number": "138", "phone_number_verified": flag}
    person = person_with(claims, are_addresses_checked=True)
    assert (person.email, person.phone) == (("a@example.org", "138") if counts else (None, None))


def test_times_may_be_quoted():
    times = {name: str(Provider().claims[name]) for name in ("iat", "exp", "auth_time")}
    assert person_with(times).signed_in_at == person_with({}).signed_in_at


def test_verified_email_and_phone_claims_count_only_if_the_operator_trusts_them():
    claims = {"email": "a@example.org", "email_verified": True, "phone_number": "138", "phone_number_verified": True}
    person = person_with(claims)
    assert (person.email, person.phone) == (None, None)
    person = person_with(claims, are_addresses_checked="true")
    assert (person.email, person.phone) == ("a@example.org", "138")


@pytest.mark.parametrize(
    ("path", "claims"),
    [
        ("realm_access.roles", {"realm_access": {"roles": ["2"]}}),
        ("resource_access.hall.example.roles", {"resource_access": {"hall.example": {"roles": ["2"]}}}),
        ("https://example.org/groups", {"https://example.org/groups": [2]}),
        ("groups", {"groups": "2"}),
        ("groups", {"groups": [{"value": "2", "display": "民政局"}, None]}),
        ("roles", {"roles": {"2": {"7": "city"}}}),
    ],
    ids=str,
)
def test_groups_come_in_many_shapes(path, claims):
    assert person_with(claims, groups_claim=path).groups == ("2",)


def test_every_claim_may_be_nested_or_in_a_list():
    claims = {"ext": {"name": ["李娜"], "card": [ID_NUMBER], "level": 2}, "amr": "mfa"}
    paths = {"name_claim": "ext.name", "document_claim": "ext.card", "level_claim": "ext.level"}
    person = person_with(claims, checked_levels="2", **paths)
    assert (person.name, person.document, person.has_two_factors) == ("李娜", ("id_number", ID_NUMBER), True)


@pytest.mark.parametrize(
    ("claims", "are_known"), [({"_claim_names": {"groups": "src1"}}, False), ({"hasgroups": True}, False), ({}, True)]
)
def test_groups_that_are_left_out_are_unknown(claims, are_known):
    person = person_with(claims, groups_claim="groups")
    assert (person.groups, person.has_all_groups) == ((), are_known)


@pytest.mark.parametrize(
    ("name", "family", "given", "expected"),
    [
        ("修 欧阳", "欧阳", "修", "欧阳修"),
        ("欧阳　修", "欧阳", "修", "欧阳修"),
        ("小𬎆王", "王", "小𬎆", "王小𬎆"),
        (None, "王", "芳", "王芳"),
        (None, "Schmidt", "Anna", "Anna Schmidt"),
        ("Anna Schmidt", "Schmidt", "Anna", "Anna Schmidt"),
        ("阿依古丽·买买提", "买买提", "阿依古丽", "阿依古丽·买买提"),
        ("李娜", "王", "芳", "李娜"),
    ],
)
def test_a_chinese_name_has_the_family_name_first(name, family, given, expected):
    assert person_with({"name": name, "family_name": family, "given_name": given}).name == expected


def test_the_parts_of_a_name_may_be_in_userinfo_only():
    provider = Provider()
    provider.claims["name"] = "芳 王"
    provider.answers["me"] = httpx2.Response(200, json={"sub": "p-1", "family_name": "王", "given_name": "芳"})
    assert provider.person().name == "王芳"
    provider.answers["me"] = httpx2.Response(503)
    assert provider.person().name == "芳 王", "the person can sign in without them"


def test_parts_do_not_replace_a_claim_that_the_operator_has_chosen():
    assert person_with({"family_name": "王", "given_name": "芳"}, name_claim="real_name").name == ""


# Requests


def test_max_age_fits_into_the_32_bits_in_which_keycloak_adds_it():
    assert datetime(2036, 1, 1, tzinfo=UTC).timestamp() + int(request_of(Provider())["max_age"]) < 2**31


def test_a_level_can_be_requested():
    assert "acr_values" not in request_of(Provider(checked_levels="2 3"))
    assert request_of(Provider(acr_values="2 3"))["acr_values"] == "2 3"


def test_consent_does_not_ask_for_the_password_again():
    params = request_of(Provider(), replace(SIGN_IN, is_fresh=True, needs_consent=True))
    assert (params["prompt"], int(params["max_age"]) > 0) == ("consent", True)


@pytest.mark.parametrize(
    ("status", "content", "error"),
    [
        (400, {"error": "interaction_required", "error_description": "AADSTS50076"}, CodeRefused),
        (400, {"error": "consent_required"}, CodeRefused),
        (401, {"error": "invalid_grant"}, CodeRefused),
        (200, {"error": "invalid_grant"}, CodeRefused),
        (200, {"status": "error", "msg": "The user doesn't exist"}, CodeRefused),
        (200, {"error": "invalid_client"}, RefusesUs),
        (400, {"error": "invalid_scope"}, RefusesUs),
        (400, {"error": "temporarily_unavailable"}, Unavailable),
        (429, {}, Unavailable),
    ],
    ids=str,
)
def test_refusal_of_one_person_is_distinguished_from_a_provider_wide_error(status, content, error):
    provider = Provider()
    provider.answers["token"] = httpx2.Response(status, json=content)
    with pytest.raises(error):
        asyncio.run(provider.upstream.renew("r"))


def test_a_wrong_issuer_is_named_with_the_right_one():
    with pytest.raises(Unreadable) as raised:
        asyncio.run(Provider(issuer=f"{ISSUER}/").upstream.health_check())
    assert (raised.value.reason, raised.value.detail) == ("issuer", f"issuer: {ISSUER}")
