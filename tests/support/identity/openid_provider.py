"""A fake OpenID provider for unit tests of external logins."""

from __future__ import annotations

import asyncio
from datetime import UTC, datetime
from typing import Any

import httpx2
from joserfc import jwt
from joserfc.jwk import ECKey, RSAKey
from pydantic import SecretStr

from services.identity.authentication.upstreams.base import SignIn
from services.identity.authentication.upstreams.providers.openid import OpenId, OpenIdOptions

ISSUER = "https://login.example/realms/city"
NOW = datetime(2026, 3, 2, 9, tzinfo=UTC)
SIGN_IN = SignIn("5" * 64, "https://hall.example/login/from/city", "a" * 64, "b" * 64)
ID_NUMBER = "11010519491231002X"
ES, RS = ECKey.generate_key("P-256", {"kid": "1"}), RSAKey.generate_key(2048, {"kid": "1"})


class Provider:
    """An OpenID provider. A test can change its `key`, its `discovery`, the `claims` of its tokens, and whole `answers`
    by path."""

    def __init__(self, key: Any = ES, **options: Any) -> None:
        self.key, self.asked, self.answers = key, list[httpx2.Request](), dict[str, Any]()
        self.discovery: dict[str, Any] = {
            "issuer": ISSUER,
            "authorization_endpoint": f"{ISSUER}/auth",
            "token_endpoint": f"{ISSUER}/token",
            "jwks_uri": f"{ISSUER}/keys",
            "userinfo_endpoint": f"{ISSUER}/me",
        }
        at = int(NOW.timestamp())
        self.claims: dict[str, Any] = {
            "iss": ISSUER,
            "aud": "onehall",
            "sub": "p-1",
            "nonce": SIGN_IN.nonce,
            "iat": at,
            "exp": at + 300,
            "auth_time": at - 60,
            "name": "王小明",
        }
        given = {"issuer": ISSUER, "client_id": "onehall", "client_secret": SecretStr("s:1")} | options
        http = httpx2.AsyncClient(transport=httpx2.MockTransport(self.answer))
        self.upstream = OpenId(OpenIdOptions(**given), http, lambda: NOW)

    def answer(self, request: httpx2.Request) -> httpx2.Response:
        self.asked.append(request)
        path = request.url.path.rpartition("/")[2]
        if path in self.answers:
            found = self.answers[path]
            if isinstance(found, Exception):
                raise found
            return found
        if path == "openid-configuration":
            return httpx2.Response(200, json=self.discovery)
        if path == "keys":
            return httpx2.Response(200, json={"keys": [self.key.as_dict(private=False)]})
        if path == "me":
            return httpx2.Response(200, json={"sub": self.claims.get("sub"), "id_number": ID_NUMBER})
        return httpx2.Response(200, json={"access_token": "a", "token_type": "Bearer", "id_token": self.token()})

    def token(self, **header: Any) -> str:
        algorithm = "ES256" if self.key.key_type == "EC" else "RS256"
        claims = {name: value for name, value in self.claims.items() if value is not None}
        return jwt.encode({"alg": algorithm, "kid": self.key.kid} | header, claims, self.key, [algorithm])

    def person(self, **answer: str) -> Any:
        return asyncio.run(self.upstream.person_of(SIGN_IN, answer or {"code": "c"}))

    def count(self, path: str) -> int:
        return sum(request.url.path.endswith(path) for request in self.asked)
