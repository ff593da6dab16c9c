"""Makes the logout token, which notifies a client that a person's session has ended (OpenID Connect Back-Channel Logout
1.0, section 2.4)."""

from __future__ import annotations

from datetime import datetime, timedelta

from services.identity.core.clients.domain import Client
from services.identity.oauth.tokens import Issuer

EVENT = "http://schemas.openid.net/event/backchannel-logout"

# section 2.4 recommends at most two minutes, so that nobody can use a stolen token later
LIFETIME = timedelta(minutes=2)


def logout_token(issuer: Issuer, client: Client, subject: str, sid: str, jti: str, now: datetime) -> str:
    """Return a token that notifies the client that the session `sid` of the account `subject` has ended. It contains
    the ids by which this client knows the person and the session.

    It never contains a `nonce`, so that no client can take it for an ID token.
    """
    claims = {
        "sub": issuer.subjects.seen_by(client, subject),
        "aud": client.id,
        "jti": jti,
        "events": {EVENT: {}},
        "sid": issuer.subjects.session_seen_by(client, sid),
    }
    return issuer.sign(claims, typ="logout+jwt", now=now, lifetime=LIFETIME, alg=client.id_token_alg)
