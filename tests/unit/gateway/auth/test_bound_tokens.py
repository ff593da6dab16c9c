"""Tokens for which verifying the signature is not enough: those that are bound to a key (DPoP), and those with a
pairwise subject."""

from __future__ import annotations

import time
from typing import Any

import pytest

from onehall.contracts.errors import ServiceUnavailable, SessionEnded
from tests.support.factories.dpop_proofs import make_key, make_proof
from tests.support.gateway.fakes import BASE, CASE, FakeRpc, GatewayClient, bearer, make_gateway_client, make_token

PATH = "/api/v1/cases/OH-1"
KEY = make_key()
BOUND = make_token(cnf={"jkt": KEY.thumbprint()}, exp=int(time.time()) + 86_400)
"""An access token that is bound to `KEY`. It is valid for longer than all tests take, because it is made before the
first of them."""


class ProofStore:
    """A fake of `identity`, which remembers the proofs that were used at any gateway."""

    def __init__(self) -> None:
        self.used: set[str] = set()

    def use(self, proof: str, expires_at: float) -> bool:
        assert expires_at > time.time()
        is_new = proof not in self.used
        self.used.add(proof)
        return is_new


@pytest.fixture
def proof_store() -> ProofStore:
    return ProofStore()


@pytest.fixture
def client(proof_store: ProofStore) -> GatewayClient:
    return make_gateway_client(rpc_with(proof_store))


def rpc_with(proof_store: ProofStore, **answers: Any) -> FakeRpc:
    return FakeRpc({"cases.get_case": CASE, "identity.use_proof": proof_store.use, **answers})


def get_with_proof(
    client: GatewayClient, token: str = BOUND, proof: str | None = None, scheme: str = "DPoP", **changes: Any
) -> Any:
    changes = {"access_token": token} | changes
    proof = proof or make_proof(changes.pop("key", KEY), "GET", BASE + PATH, **changes)
    return client.get(PATH, headers={"Authorization": f"{scheme} {token}", "DPoP": proof})


def is_refused(response: Any, reason: str = "") -> bool:
    challenge = response.headers["www-authenticate"]
    return response.status_code == 401 and challenge.startswith("DPoP ") and reason in challenge


def test_bound_token_with_its_proof_is_accepted(client: GatewayClient) -> None:
    assert get_with_proof(client).status_code == 200
    assert get_with_proof(client, scheme="dpop").status_code == 200
    assert (
        client.get(
            PATH + "?utm_source=mail", headers=headers(make_proof(KEY, "GET", BASE + PATH, access_token=BOUND))
        ).status_code
        == 200
    )


def headers(proof: str) -> dict[str, str]:
    return {"Authorization": f"DPoP {BOUND}", "DPoP": proof}


def test_a_bound_token_is_no_bearer_token(client: GatewayClient) -> None:
    response = client.get(PATH, headers={"Authorization": f"Bearer {BOUND}"})
    assert is_refused(response, "bound to a key")
    assert 'algs="ES256 PS256"' in response.headers["www-authenticate"]
    assert is_refused(get_with_proof(client, scheme="Bearer"))


def test_a_bearer_token_is_no_bound_token(client: GatewayClient) -> None:
    assert is_refused(get_with_proof(client, token=make_token()))


def test_proof_cannot_be_replayed_at_any_gateway(proof_store: ProofStore) -> None:
    one, two = make_gateway_client(rpc_with(proof_store)), make_gateway_client(rpc_with(proof_store))
    proof = make_proof(KEY, "GET", BASE + PATH, access_token=BOUND)
    assert get_with_proof(one, proof=proof).status_code == 200
    for client in (one, two):
        assert is_refused(get_with_proof(client, proof=proof), "used before")


@pytest.mark.parametrize(
    "changes",
    [
        {"key": make_key()},
        {"htm": "POST"},
        {"htu": f"{BASE}/api/v1/cases/OH-2"},
        {"htu": f"https://elsewhere.example{PATH}"},
        {"access_token": None},
        {"access_token": make_token()},
        {"jti": None},
        {"header": {"typ": "JWT"}},
        {"proof": "x"},
    ],
)
def test_mismatched_or_malformed_proof_is_rejected(
    client: GatewayClient, proof_store: ProofStore, changes: dict[str, Any]
) -> None:
    assert is_refused(get_with_proof(client, **changes))
    assert not proof_store.used, "identity is not asked"


@pytest.mark.parametrize("ahead", [-120, 3_600])
def test_expired_or_future_proof_is_rejected(client: GatewayClient, proof_store: ProofStore, ahead: int) -> None:
    # the clock is read here, because a test may run an hour after its parameters were made
    assert is_refused(get_with_proof(client, now=time.time() + ahead))
    assert not proof_store.used, "identity is not asked"


def test_missing_or_duplicate_proof_is_rejected(client: GatewayClient) -> None:
    assert is_refused(client.get(PATH, headers={"Authorization": f"DPoP {BOUND}"}))
    both = [("Authorization", f"DPoP {BOUND}")]
    both += [("DPoP", make_proof(KEY, "GET", BASE + PATH, access_token=BOUND)) for _ in range(2)]
    assert is_refused(client.get(PATH, headers=both))


@pytest.mark.parametrize("cnf", [{"x5t#S256": "a"}, {}, None, "a", {"jkt": 1}])
def test_a_token_that_is_bound_in_an_unknown_way_is_refused(client: GatewayClient, cnf: Any) -> None:
    token = make_token(cnf=cnf)
    assert client.get(PATH, headers={"Authorization": f"Bearer {token}"}).status_code == 401
    assert get_with_proof(client, token=token).status_code == 401


def test_proof_gets_503_while_identity_is_down(proof_store: ProofStore) -> None:
    client = make_gateway_client(rpc_with(proof_store, **{"identity.use_proof": ServiceUnavailable("identity")}))
    assert get_with_proof(client).status_code == 503


# Pairwise subjects


def test_pairwise_subject_is_resolved_once_per_token(proof_store: ProofStore) -> None:
    rpc = rpc_with(proof_store, **{"identity.get_subject": "the-person"})
    client, token = make_gateway_client(rpc), bearer(sub="pairwise-name", subject_type="pairwise")
    for _ in range(3):
        assert client.get(PATH, headers=token).status_code == 200
    assert {actor.subject for name, _, actor in rpc.calls if name == "cases.get_case"} == {"the-person"}
    assert len(rpc.of("identity.get_subject")) == 1


def test_revoked_pairwise_token_is_rejected(proof_store: ProofStore) -> None:
    client = make_gateway_client(rpc_with(proof_store, **{"identity.get_subject": SessionEnded()}))
    assert client.get(PATH, headers=bearer(subject_type="pairwise")).status_code == 401


def test_pairwise_token_gets_503_while_identity_is_down(proof_store: ProofStore) -> None:
    client = make_gateway_client(rpc_with(proof_store, **{"identity.get_subject": ServiceUnavailable("identity")}))
    assert client.get(PATH, headers=bearer(subject_type="pairwise")).status_code == 503
