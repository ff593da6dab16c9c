"""Authenticates clients that use a signature instead of a secret (`private_key_jwt`). The signed JWT is called a client
assertion.

The rules are in RFC 7523, section 3, and OpenID Connect Core, section 9.
"""

from __future__ import annotations

import json
from datetime import UTC, datetime, timedelta
from typing import Any

from joserfc import jws, jwt
from joserfc.errors import JoseError
from joserfc.util import to_bytes

from services.identity.core.clients.domain import Client
from services.identity.core.text_validation import is_text
from services.identity.oauth.clients.client_keys import ALGORITHMS, read_keys

TYPE = "urn:ietf:params:oauth:client-assertion-type:jwt-bearer"
SKEW = timedelta(seconds=60)
"""How much a client's clock may differ from the clock here."""

# the longest lifetime of an assertion. Common client libraries use up to this. Each assertion must be remembered for as
# long, to prevent replay
MAX_LIFETIME = timedelta(hours=1)
MAX_LENGTH, MAX_JTI = 8_000, 200


class AssertionInvalid(Exception):
    """The client's signed assertion is not valid. The sender does not learn what is wrong with it."""


def claimed_client(assertion: str) -> str | None:
    """Return the id of the client that a signed assertion names, or None. This proves nothing yet. The id is needed
    first, to find the keys that check the signature."""
    if len(assertion) > MAX_LENGTH:
        return None
    try:
        payload = jws.extract_compact(to_bytes(assertion)).payload
        claims = json.loads(payload)
    except JoseError, ValueError, TypeError, RecursionError:
        return None
    subject = claims.get("sub") if isinstance(claims, dict) else None
    return subject if isinstance(subject, str) and is_text(subject) else None


def read_assertion(client: Client, assertion: str, audiences: frozenset[str], now: datetime) -> tuple[str, datetime]:
    """Check the signed assertion with which a client authenticates. Return its id (`jti`), and until when this id must
    be remembered, to prevent replay. Raise `AssertionInvalid`."""
    if client.jwks is None:
        raise AssertionInvalid
    try:
        claims = jwt.decode(assertion, read_keys(client.jwks), ALGORITHMS).claims
    except JoseError, ValueError, TypeError:
        # joserfc raises `TypeError` if `crit` is not a list
        raise AssertionInvalid from None
    jti = claims.get("jti")
    if not isinstance(jti, str) or not 1 <= len(jti) <= MAX_JTI:
        raise AssertionInvalid
    # issuer and subject must be the client, and it must be meant only for us (RFC 7523, section 3, points 1 to 3)
    if claims.get("iss") != client.id or claims.get("sub") != client.id or not _is_for(audiences, claims.get("aud")):
        raise AssertionInvalid
    return jti, _expiry(claims, now)


def _is_for(audiences: frozenset[str], audience: Any) -> bool:
    named = audience if isinstance(audience, list) else [audience]
    return bool(named) and all(isinstance(name, str) and name in audiences for name in named)


def _expiry(claims: dict[str, Any], now: datetime) -> datetime:
    """Check the times in a signed assertion (RFC 7523, section 3, points 4 to 6), and return until when it must be
    remembered. `exp` is required and must be in the near future. `nbf` and `iat` are optional and must be in the
    past."""
    clock, skew = now.timestamp(), SKEW.total_seconds()
    begins = [claims[name] for name in ("nbf", "iat") if name in claims]
    exp: Any = claims.get("exp")
    if not all(_is_number(moment) for moment in (exp, *begins)) or any(moment > clock + skew for moment in begins):
        raise AssertionInvalid
    if not clock - skew < exp <= clock + MAX_LIFETIME.total_seconds() + skew:
        raise AssertionInvalid
    return datetime.fromtimestamp(exp, UTC) + SKEW


def _is_number(moment: Any) -> bool:
    return isinstance(moment, int | float) and not isinstance(moment, bool)
