"""Refresh token rotation with reuse detection. Each token works once and is replaced by the next, so only one refresh
token from each sign-in is valid at any time.

The client may not receive the response with the next token. So for some minutes (`REFRESH_GRACE`), a used token still
gives the same next token, unless that one was already used. If it was, two parties have the tokens, and one of them
must have stolen them.

The cost: a thief who uses the token within these minutes is noticed one rotation later, when both thief and owner have
used the successor. Thief and owner never both keep access for longer than an access token lives. A shorter grace period
would not improve this, and would sign out phones that lose a response in a tunnel.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from services.identity.core.clients.domain import Client
from services.identity.core.encryption import hash_secret, new_secret
from services.identity.oauth import store
from services.identity.oauth.domain import REFRESH_GRACE, TokenFamily, refresh_token_expiry


@dataclass(frozen=True, slots=True)
class Claimed:
    """A refresh token that the client may use now. `successor` is None, unless the token was used a moment ago. Then it
    is the next token from that time, which the client may not have received."""

    secret: str
    family: TokenFamily
    successor: str | None = None


def claim(session: Session, secret: str, client_id: str, jkt: str | None, now: datetime) -> Claimed | None:
    """Check a refresh token and return it if the client may use it, otherwise None. Its family, which is all tokens
    from the same sign-in, stays locked until the transaction ends. The caller must also commit if the result is None.

    If the token was used before, two parties have it, and we cannot know which of them is the thief. So all tokens of
    the family are revoked (RFC 9700, section 4.14.2). `jkt` is the thumbprint of the key that the client has proved.
    """
    token_hash = hash_secret(secret)
    family = store.lock_family_of_refresh_token(session, token_hash)
    if family is None or family.client_id != client_id or family.revoked_at is not None:
        return None
    # without the key, the caller cannot use the token. So do not revoke the family here, because a thief could end the
    # owner's session in this way
    if family.dpop_jkt is not None and family.dpop_jkt != jkt:
        return None
    token = store.get_refresh_token(session, token_hash)
    if token.spent_at is None:
        return Claimed(secret, family) if now < token.expires_at else None
    successor = _unused_successor(session, secret, token, now)
    if successor is None:
        store.revoke_family(session, family.id, now)
        return None
    return Claimed(secret, family, successor)


def _unused_successor(session: Session, secret: str, token: store.RefreshToken, now: datetime) -> str | None:
    if token.spent_at is None or token.successor is None or now - token.spent_at > REFRESH_GRACE:
        return None
    successor = _cipher(secret).decrypt(token.successor).decode()
    return successor if store.get_refresh_token(session, hash_secret(successor)).spent_at is None else None


@dataclass(frozen=True, slots=True)
class UnusedRefreshToken:
    family: TokenFamily
    expires_at: datetime


def find_unused(session: Session, secret: str, now: datetime) -> UnusedRefreshToken | None:
    """Return a refresh token if it is still valid, otherwise None. The token is not used by this, and still works."""
    token_hash = hash_secret(secret)
    family = store.lock_family_of_refresh_token(session, token_hash)
    if family is None or family.revoked_at is not None:
        return None
    token = store.get_refresh_token(session, token_hash)
    return UnusedRefreshToken(family, token.expires_at) if token.spent_at is None and now < token.expires_at else None


def issue_first(session: Session, client: Client, family: TokenFamily, now: datetime) -> str:
    """Save the first refresh token after a person has signed in to a client, and return it."""
    secret = new_secret()
    store.add_refresh_token(session, hash_secret(secret), family.id, refresh_token_expiry(client, family, now))
    return secret


def issue_next(session: Session, client: Client, claimed: Claimed, now: datetime) -> str:
    """Return the refresh token that follows `claimed`, and save that `claimed` was used."""
    if claimed.successor is not None:
        return claimed.successor
    successor = issue_first(session, client, claimed.family, now)
    encrypted = _cipher(claimed.secret).encrypt(successor.encode())
    store.spend_refresh_token(session, hash_secret(claimed.secret), encrypted, now)
    return successor


def _cipher(secret: str) -> DataCipher:
    """Return the cipher that encrypts the next refresh token, with the used token as the key. The database has only a
    hash of the used token. So only a client that sends it can get the next one."""
    return DataCipher(secret, "onehall.identity.refresh-successor")
