"""Benchmarks how many access tokens (JWTs) the gateway verifies in a second on one core. Each token is verified for the
first time, and then again from the cache."""

from __future__ import annotations

import asyncio
import json
import time
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from typing import Any

from joserfc import jwt
from joserfc.jwk import ECKey

from gateway.auth.tokens import ALGORITHM, AUDIENCE, TYPES, Tokens
from gateway.rpc.calls import Call, Calls

ISSUER = "https://onehall.example"
DISTINCT = 5_000  # fewer than the gateway caches, so that the second measurement checks no signature
REPEATED = 50_000
ROUNDS = 3


class Identity(Calls):
    """A stub of the service `identity`, which the gateway asks for its public keys and for access that has ended."""

    def __init__(self, key: ECKey) -> None:
        super().__init__(self.answer)
        public = key.as_dict(private=False) | {"use": "sig", "alg": ALGORITHM}
        self._answer = {"body": json.dumps({"keys": [public]})}

    async def answer(self, call: Call) -> Any:
        if call.method == "list_access_changes":
            return {"keys": [], "cursor": "", "after": None}
        return self._answer


@dataclass(frozen=True, slots=True)
class Rates:
    """Tokens in a second of CPU time, each the best of several rounds."""

    new: float
    cached: float
    bare: float
    """The JWT library alone, which checks the signature and no claims."""


def measure() -> Rates:
    return asyncio.run(_measure())


async def _measure() -> Rates:
    key = ECKey.generate_key("P-256")
    key = ECKey.import_key(key.as_dict(private=True) | {"kid": key.thumbprint()})
    public_key = ECKey.import_key(key.as_dict(private=False))
    made = [_token(key, number) for number in range(DISTINCT)]

    async def decode(token: str) -> None:
        jwt.decode(token, public_key, [ALGORITHM])

    first, again, bare = [], [], []
    for _ in range(ROUNDS):
        tokens = Tokens(Identity(key), ISSUER)
        await tokens.actor_of(made[0])  # this fetches the keys
        first.append(await _rate(tokens.actor_of, made[1:]))
        again.append(await _rate(tokens.actor_of, made * (REPEATED // DISTINCT)))
        bare.append(await _rate(decode, made))
    return Rates(max(first), max(again), max(bare))


async def _rate(check: Callable[[str], Awaitable[Any]], tokens: Sequence[str]) -> float:
    started = time.process_time()
    for token in tokens:
        await check(token)
    return len(tokens) / (time.process_time() - started)


def _token(key: ECKey, number: int) -> str:
    """Return an access token with the same claims as those that `identity` issues."""
    now = int(time.time())
    claims = {
        "iss": ISSUER,
        "aud": AUDIENCE,
        "iat": now,
        "exp": now + 600,
        "sub": f"{number:032x}",
        "client_id": "app",
        "scope": "openid profile offline_access cases",
        "channel": "app",
        "roles": [],
        "department": None,
        "auth_time": now,
        "acr": "1",
        "jti": f"{number:032x}.{number:043x}",
    }
    return jwt.encode({"alg": ALGORITHM, "kid": key.kid, "typ": TYPES[0]}, claims, key, [ALGORITHM])
