"""Validates the ID tokens of an OpenID provider (OpenID Connect Core, section 3.1.3.7), and caches its keys (JWKS)."""

from __future__ import annotations

import json
import re
from collections.abc import Awaitable, Callable
from datetime import datetime, timedelta
from typing import Any

from joserfc import jws, jwt
from joserfc.errors import JoseError
from joserfc.jwk import ECKey, RSAKey

from services.identity.authentication.upstreams.base import WrongToken
from services.identity.authentication.upstreams.http_client import printable

ALGORITHMS = {
    f"{family}{bits}": kind for family, kind in (("RS", "RSA"), ("PS", "RSA"), ("ES", "EC")) for bits in (256, 384, 512)
}
MAX_SUBJECT = 255
"""The longest id of a person that the standard allows (OpenID Connect Core, section 2)."""

MAX_CLOCK_SKEW = timedelta(minutes=15)
"""How much the provider's clock may differ from ours. A large difference is safe, because the token comes from the
provider itself, and its `nonce` belongs to one sign-in only."""

_TIMES = ("iat", "exp", "auth_time")
_DIGITS = re.compile("[0-9]{1,15}")

LoadKeys = Callable[[], Awaitable[dict[str, Any]]]


class _Registry(jws.JWSRegistry):
    """Ignores all header parameters but `alg`, `kid` and `crit` (RFC 7515, section 4). So a key or a certificate in the
    header is never used."""

    max_header_length = 32_000  # room for a chain of certificates

    def check_header(self, header: dict[str, Any]) -> None:
        if "crit" in header:
            # we understand no extension (RFC 7515, section 4.1.11)
            raise WrongToken("crit")


_REGISTRY = _Registry(algorithms=list(ALGORITHMS))


class IdTokens:
    """Checks the ID tokens of one provider. `load_keys` reads the provider's key set."""

    def __init__(self, issuer: str, client_id: str, load_keys: LoadKeys) -> None:
        self._issuer = issuer
        self._client_id = client_id
        self._load_keys = load_keys
        self._keys: list[dict[str, Any]] = []

    async def read(self, token: str, nonce: str | None, now: datetime) -> dict[str, Any]:
        """Return the claims of a valid ID token. Raise `WrongToken`. `nonce` is None for a token that came without a
        sign-in, because a refresh token was used."""
        claims = await self._verify(token)
        # some providers quote numbers
        claims |= {name: int(claims[name]) for name in _TIMES if _DIGITS.fullmatch(str(claims.get(name)))}
        self._require_ours(claims, nonce)
        _require_times(claims, now)
        return claims

    async def read_userinfo(self, token: str) -> dict[str, Any]:
        """Return the claims of a signed userinfo response (OpenID Connect Core, section 5.3.2). Raise `WrongToken`."""
        claims = await self._verify(token)
        self._require_parties({"iss": self._issuer, "aud": self._client_id} | claims)
        return claims

    async def _verify(self, token: str) -> dict[str, Any]:
        claims = _signed(token, self._keys)
        if claims is None:
            # the provider may have new keys, also under the id of an old one
            self._keys = _usable(await self._load_keys())
            claims = _signed(token, self._keys)
        if claims is None:
            raise WrongToken("signature")
        return claims

    def _require_parties(self, claims: dict[str, Any]) -> None:
        if claims.get("iss") != self._issuer:
            raise WrongToken("iss", printable(f"iss: {claims.get('iss')}"))
        audience = claims.get("aud")
        named = audience if isinstance(audience, list) else [audience]
        # a token for another client does not become ours because `azp` names us
        if self._client_id not in named or claims.get("azp", self._client_id) != self._client_id:
            raise WrongToken("aud", printable(f"aud: {audience}"))

    def _require_ours(self, claims: dict[str, Any], nonce: str | None) -> None:
        self._require_parties(claims)
        if isinstance(claims["aud"], list) and len(claims["aud"]) > 1 and "azp" not in claims:
            raise WrongToken("azp")
        if nonce is not None and claims.get("nonce") != nonce:
            raise WrongToken("nonce")
        subject = claims.get("sub")
        if not isinstance(subject, str) or not subject.strip() or len(subject) > MAX_SUBJECT:
            raise WrongToken("sub")


def _usable(jwks: dict[str, Any]) -> list[dict[str, Any]]:
    keys = jwks.get("keys")
    if not isinstance(keys, list):
        raise WrongToken("keys")
    return [key for key in keys if isinstance(key, dict) and key.get("use", "sig") == "sig"]


def _signed(token: str, keys: list[dict[str, Any]]) -> dict[str, Any] | None:
    """Return the claims of the token if one of these keys has signed it. Otherwise return None."""
    try:
        header = jws.extract_compact(token.encode(), registry=_REGISTRY).headers()
    except JoseError, ValueError, TypeError, KeyError, RecursionError:
        raise WrongToken("format") from None
    algorithm = header.get("alg") if isinstance(header, dict) else None
    if not isinstance(algorithm, str) or algorithm not in ALGORITHMS:
        raise WrongToken("alg", printable(f"alg: {algorithm}"))
    for key in keys:
        # `kid` is optional, in the token and in the key (RFC 7515, section 4.1.4; RFC 7517, section 4.5)
        is_another = header.get("kid") and key.get("kid") and key["kid"] != header["kid"]
        if key.get("kty") != ALGORITHMS[algorithm] or is_another:
            continue
        try:
            return dict(jwt.decode(token, _read(key), registry=_REGISTRY).claims)
        except JoseError, ValueError, TypeError, KeyError:
            continue
    return None


def _read(key: dict[str, Any]) -> ECKey | RSAKey:
    # the library refuses a key if anything that describes it is malformed, such as an `x5t` of null
    public = {name: key[name] for name in ("kty", "alg", "n", "e", "crv", "x", "y") if key.get(name)}
    return ECKey.import_key(public) if key["kty"] == "EC" else RSAKey.import_key(public)


def _require_times(claims: dict[str, Any], now: datetime) -> None:
    issued: Any = claims.get("iat")
    expires: Any = claims.get("exp")
    if not is_time(issued) or not is_time(expires):
        raise WrongToken("times")
    skew = MAX_CLOCK_SKEW.total_seconds()
    if abs(now.timestamp() - issued) > skew or expires < now.timestamp() - skew:
        raise WrongToken("clock")


def session_of(token: str) -> tuple[str, Any]:
    """Return the person (`sub`) and their session at the provider (`sid`, or None) of an ID token that was checked
    before."""
    claims = json.loads(jws.extract_compact(token.encode(), registry=_REGISTRY).payload)
    return claims["sub"], claims.get("sid")


def is_time(moment: Any) -> bool:
    return isinstance(moment, int | float) and not isinstance(moment, bool)
