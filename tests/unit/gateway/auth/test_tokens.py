"""Which tokens the gateway accepts."""

from __future__ import annotations

import asyncio
import base64
import json
import time
import uuid
from typing import Any

import pytest
from joserfc import jwt
from joserfc.jwk import OctKey

from gateway.auth.tokens import Keys, TokenRefused, Tokens
from onehall.contracts.actors import MANDATE, Actor, Mandate
from onehall.contracts.errors import ServiceUnavailable
from tests.support.gateway.fakes import BASE, CASE, KEY, OTHER_KEY, FakeRpc, bearer, make_gateway_client, make_token


def tokens_of(rpc: FakeRpc, now: float | None = None) -> Tokens:
    return Tokens(rpc, BASE, clock=lambda: now or time.time())


def unsigned(header: Any, claims: dict[str, Any]) -> str:
    parts = (base64.urlsafe_b64encode(json.dumps(part).encode()).rstrip(b"=").decode() for part in (header, claims))
    return ".".join((*parts, ""))


def test_valid_token_yields_its_actor() -> None:
    token = make_token(roles=["officer"], department="civil-affairs", channel="hall", scope="openid cases")
    actor = asyncio.run(tokens_of(FakeRpc()).actor_of(token))
    assert actor == Actor("sub-1", "app", "hall", ("officer",), "civil-affairs", ("openid", "cases"))


@pytest.mark.attack("a self-registered client decides cases, or creates mandates")
def test_token_of_a_dynamically_registered_client_grants_no_role() -> None:
    work = {"roles": ["officer"], "department": "civil-affairs", "hall": "civic-centre"}
    token = make_token(client_id="dyn-" + "0a" * 12, **work)
    actor = asyncio.run(tokens_of(FakeRpc()).actor_of(token))
    # a service does not rely on the gateway for this
    passed_on = Actor.from_dict(actor.to_dict() | work)
    for each in (actor, passed_on):
        assert (each.roles, each.department, each.hall, each.role) == ((), None, None, "citizen")
    # an operator may have chosen a name that begins in the same way
    chosen = asyncio.run(tokens_of(FakeRpc()).actor_of(make_token(client_id="dyn-clinic", **work)))
    assert (chosen.roles, chosen.department) == (("officer",), "civil-affairs")


def test_dynamically_registered_client_cannot_grant_or_accept_mandates() -> None:
    headers = {"authorization": f"Bearer {make_token(client_id='dyn-' + '0a' * 12, scope='cases')}"}
    rpc = FakeRpc()
    client = make_gateway_client(rpc)
    body = {"agent": "li", "item": "elderly-card", "until": "2026-12-31"}
    for response in (
        client.post("/api/v1/mandates", json=body, headers=headers),
        client.post(f"/api/v1/mandates/{uuid.uuid4()}/accept", headers=headers),
    ):
        assert (response.status_code, response.json()["type"]) == (403, "urn:onehall:problem:program-not-known")
    assert not rpc.of("identity.grant_mandate") + rpc.of("identity.accept_mandate")


LIMIT = {"type": MANDATE, "item": "elderly-card"}


def test_an_agent_comes_with_the_limits_of_the_mandate() -> None:
    for limit, mandate in ((LIMIT, Mandate(item="elderly-card")), ({"type": MANDATE, "case": "1"}, Mandate(case="1"))):
        token = make_token(act={"sub": "agent-1"}, authorization_details=[limit])
        actor = asyncio.run(tokens_of(FakeRpc()).actor_of(token))
        assert (actor.act, actor.role, actor.mandate) == ("agent-1", "agent", mandate)
        assert Actor.from_dict(actor.to_dict()) == actor


def test_act_claim_identifies_who_acts_on_behalf() -> None:
    token = make_token(channel="hall", client_id="hall", act={"sub": "clerk-1"})
    actor = asyncio.run(tokens_of(FakeRpc()).actor_of(token))
    assert (actor.subject, actor.act, actor.role, actor.hand) == ("sub-1", "clerk-1", "clerk", "clerk-1")
    assert Actor.from_dict(actor.to_dict()) == actor


REFUSED = {
    "limits as a word": make_token(act={"sub": "a"}, authorization_details="item"),
    "no limits in a list": make_token(act={"sub": "a"}, authorization_details=[]),
    "limits of another kind": make_token(act={"sub": "a"}, authorization_details=[{"type": "x", "item": "i"}]),
    "two limits": make_token(act={"sub": "a"}, authorization_details=[LIMIT, LIMIT]),
    "a limit and more": make_token(act={"sub": "a"}, authorization_details=[LIMIT | {"case": "1"}]),
    "a limit to nothing": make_token(act={"sub": "a"}, authorization_details=[{"type": MANDATE}]),
    "acting without a name": make_token(act={}),
    "acting as a word": make_token(act="clerk-1"),
    "acting for who acts": make_token(act={"sub": "clerk-1", "act": {"sub": "clerk-2"}}),
    "garbage": "garbage",
    "not ascii": "a.b.ü",
    "three dots": "...",
    "expired": make_token(exp=int(time.time()) - 1),
    "no expiry": make_token(exp="soon"),
    "another issuer": make_token(iss="https://elsewhere.example"),
    "another audience": make_token(aud="urn:onehall:rabbitmq"),
    "an ID token": make_token(header={"typ": "JWT"}),
    "no type": make_token(header={"typ": ""}),
    "unknown key": make_token(OTHER_KEY),
    "another's signature": make_token(OTHER_KEY, header={"kid": "one"}),
    "no algorithm": unsigned({"alg": "none", "typ": "at+jwt", "kid": "one"}, {"iss": BASE, "sub": "sub-1"}),
    "a header that is no object": unsigned([], {}),
    "critical without a list": unsigned({"alg": "ES256", "typ": "at+jwt", "kid": "one", "crit": 1}, {}),
    "unknown channel": make_token(channel="drone"),
    "public key as secret": jwt.encode(
        {"alg": "HS256", "typ": "at+jwt", "kid": "one"},
        {"iss": BASE, "sub": "sub-1"},
        OctKey.import_key(KEY.as_pem(private=False)[27:]),
        algorithms=["HS256"],
    ),
}


@pytest.mark.attack("a token for another audience is used at the API")
@pytest.mark.attack("`alg: none`, key confusion, a foreign `kid`, keys in the header")
@pytest.mark.parametrize("token", REFUSED.values(), ids=REFUSED.keys())
def test_every_other_token_is_refused(token: str) -> None:
    with pytest.raises(TokenRefused):
        asyncio.run(tokens_of(FakeRpc()).actor_of(token))


def test_401_and_403_have_a_www_authenticate_challenge() -> None:
    client = make_gateway_client(FakeRpc({"cases.get_case": CASE}))
    missing = client.get("/api/v1/cases/OH-1")
    assert (missing.status_code, missing.headers["www-authenticate"]) == (401, 'Bearer realm="onehall"')
    expired = client.get("/api/v1/cases/OH-1", headers=bearer(exp=1))
    assert expired.status_code == 401
    assert 'error="invalid_token"' in expired.headers["www-authenticate"]
    narrow = client.get("/api/v1/cases/OH-1", headers=bearer(scope="openid"))
    assert narrow.status_code == 403
    assert 'error="insufficient_scope", scope="cases"' in narrow.headers["www-authenticate"]
    assert narrow.headers["content-type"] == "application/problem+json"
    assert client.get("/api/v1/cases/OH-1", headers={"Authorization": "Basic YTpi"}).status_code == 401


def test_cached_token_expires() -> None:
    now = [time.time()]
    tokens = Tokens(FakeRpc(), BASE, clock=lambda: now[0])
    token = make_token()
    asyncio.run(tokens.actor_of(token))
    now[0] += 86_401
    with pytest.raises(TokenRefused):
        asyncio.run(tokens.actor_of(token))


def test_unknown_keys_are_fetched_at_most_every_few_seconds() -> None:
    now, rpc = [100.0], FakeRpc()
    keys = Keys(rpc, BASE, clock=lambda: now[0])

    async def has_key(kid: str) -> bool:
        return await keys.get(kid) is not None

    assert asyncio.run(has_key("one"))
    assert not asyncio.run(has_key("other"))
    assert not asyncio.run(has_key("third"))
    assert len(rpc.of("identity.answer_protocol")) == 1
    now[0] += 6
    assert not asyncio.run(has_key("other"))
    assert len(rpc.of("identity.answer_protocol")) == 2


def test_cached_keys_survive_an_outage_of_identity() -> None:
    now, rpc = [100.0], FakeRpc()
    keys = Keys(rpc, BASE, clock=lambda: now[0])
    asyncio.run(keys.get("one"))
    rpc.answers["identity.answer_protocol"] = ServiceUnavailable("identity")
    now[0] += 1_000
    assert asyncio.run(keys.get("one")) is not None


def test_unavailable_keys_give_503_and_not_401() -> None:
    rpc = FakeRpc({"identity.answer_protocol": ServiceUnavailable("identity")})
    response = make_gateway_client(rpc).get("/api/v1/cases", headers=bearer())
    assert response.status_code == 503
