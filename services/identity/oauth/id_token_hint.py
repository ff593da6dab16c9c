"""Reads an ID token that a client sends back to say which person it means (`id_token_hint`, OpenID Connect Core,
section 3.1.2.1)."""

from __future__ import annotations

from typing import Any

from joserfc import jws, jwt
from joserfc.errors import JoseError
from joserfc.jwk import KeySet

from chassis.db.database import Session
from services.identity.core.clients.domain import SIGNING_ALGORITHMS, Client
from services.identity.oauth.signing_keys import find_retired
from services.identity.oauth.tokens import Issuer


def read_hint(session: Session, issuer: Issuer, client: Client, text: str) -> dict[str, Any] | None:
    """Return the claims of an ID token that this provider has issued to this client, otherwise None. The token may have
    expired, because it only names the person and proves nothing."""
    claims = read_any_hint(session, issuer, text)
    return claims if claims is not None and claims["aud"] == client.id else None


def read_any_hint(session: Session, issuer: Issuer, text: str) -> dict[str, Any] | None:
    """Return the claims of an ID token that this provider has issued to any client, otherwise None. The claim `aud`
    names the client.

    The key that has signed it may no longer be published, because clients keep such tokens for long.
    """
    public = [dict(key) for key in issuer.keys.public]
    try:
        kid = jws.extract_compact(text.encode()).headers().get("kid")
        if isinstance(kid, str) and kid not in {key["kid"] for key in public}:
            public += [retired] if (retired := find_retired(session, kid)) else []
        token = jwt.decode(text, KeySet.import_key_set({"keys": public}), SIGNING_ALGORITHMS)
    except JoseError, ValueError, TypeError:
        # joserfc raises `TypeError` if `crit` is not a list
        return None
    is_ours = token.header.get("typ") == "JWT" and token.claims.get("iss") == issuer.url
    return token.claims if is_ours and isinstance(token.claims.get("aud"), str) else None
