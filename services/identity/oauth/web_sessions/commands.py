"""Saves, renews and ends the gateway's sessions. The gateway gets tokens for each browser in which a person is signed
in. They are stored here, encrypted, and renewed in time."""

from __future__ import annotations

import json
from datetime import UTC, date, datetime, timedelta
from typing import Any

from joserfc import jws

from chassis.domain.access_keys import find_family_id
from chassis.domain.working_days import age_on, day_of
from onehall.contracts import id_numbers
from onehall.contracts.errors import SessionEnded
from services.identity.core import store
from services.identity.core.accounts.roles import usable
from services.identity.core.encryption import Cipher, DecryptionError, hash_secret, new_secret
from services.identity.core.identifiers.domain import EMAIL, ID_NUMBER, mask
from services.identity.core.identifiers.store import get_address, get_confirmed
from services.identity.core.transaction import Transaction
from services.identity.delegation.mandate_requests.store import list_first
from services.identity.oauth import refresh_tokens
from services.identity.oauth import store as oauth_store
from services.identity.oauth.access_token_validation import has_claimed_rights
from services.identity.oauth.server import Provider
from services.identity.oauth.tokens import Grantee, issue_tokens
from services.identity.oauth.web_sessions import counter_visits
from services.identity.oauth.web_sessions import store as web_store

_RENEW_BEFORE = timedelta(seconds=60)
"""How long an access token that the gateway gets is still valid at least. If less time is left, the token is renewed
first."""


def save_web_session(provider: Provider, client_id: str, tokens: dict[str, Any], previous: str | None = None) -> str:
    """Save the tokens that the gateway got for a browser, and return the secret of the new session.

    `previous` is the secret of the browser's present session, which ends. Raise `SessionEnded` if these tokens were not
    issued to this client for a person.
    """
    session, now = provider.session, provider.now
    claims = provider.issuer.read_access_token(str(tokens.get("access_token")), now)
    family_id = find_family_id(claims) if claims else None
    if claims is None or family_id is None or claims["client_id"] != client_id:
        raise SessionEnded
    family = oauth_store.get_family(session, family_id)
    if family is None or family.revoked_at is not None:
        raise SessionEnded
    if previous is not None:
        _replace(provider.tx, previous, family_id, claims["sub"])
    secret = new_secret()
    row = {
        "secret_hash": hash_secret(secret),
        "client_id": client_id,
        "subject": claims["sub"],
        "family_id": family_id,
        "tokens": _encrypt_tokens(provider.tx, tokens, claims["sub"]),
        "access_token_expires_at": datetime.fromtimestamp(claims["exp"], UTC),
        "created_at": now,
        "seen_at": now,
        "sid": family.sid,
    }
    web_store.add_web_session(session, row)
    return secret


def use_web_session(provider: Provider, secret: str, *, is_idle: bool = False) -> dict[str, Any] | None:
    """Return the gateway's session with this secret, and an access token that is still valid for a while. Return None
    if the session has ended.

    With `is_idle`, the session does not last longer, because the page is only open and nobody uses it. The caller must
    also commit if the result is None. A stolen refresh token may have been found, and all tokens from the same sign-in
    must stay revoked.
    """
    secret_hash = hash_secret(secret)
    row = web_store.use_web_session(provider.session, secret_hash, provider.now, is_idle=is_idle)
    if row is None:
        return None
    tokens = _decrypt_tokens(provider.tx, row.tokens)
    if _needs_renewal(row, tokens, provider.now):
        row = _renew(provider, secret_hash, is_idle=is_idle)
        tokens = _decrypt_tokens(provider.tx, row.tokens) if row is not None else {}
    if row is None or not tokens:
        return None
    return {
        "client": row.client_id,
        "access_token": tokens["access_token"],
        "expires_at": row.access_token_expires_at.isoformat(),
        "subject": row.subject,
        "name": row.name,
        "username": row.username if row.roles else None,
        "locale": row.locale,
        "language_chosen": row.language_chosen,
        "is_verified": row.is_verified,
        "large_text": row.large_text,
        "unreachable": _masked_mail(provider.tx, row.subject) if row.is_unreachable else None,
        "roles": list(usable(row.roles, row.paused_roles)),
        "department": row.department,
        **list_first(provider.session, row.subject, provider.now),
        "age": _age(tokens.get("born"), provider.now),
    }


def _needs_renewal(row: Any, tokens: dict[str, str], now: datetime) -> bool:
    """Return whether the session's access token expires soon, or names rights that the person has lost."""
    if row.access_token_expires_at - now < _RENEW_BEFORE:
        return True
    if not tokens:
        return False
    # the token comes from our own database, so its signature needs no check
    claims = json.loads(jws.extract_compact(tokens["access_token"].encode()).payload)
    return not has_claimed_rights(store.account_of(row), claims)


def _renew(provider: Provider, secret_hash: str, *, is_idle: bool) -> Any | None:
    """Renew the tokens of a session. If two pages need this at the same time, they are renewed only once.

    The second page waits until the first one is done, and then finds the new tokens.
    """
    session, now = provider.session, provider.now
    row = web_store.use_web_session(session, secret_hash, now, lock=True)
    if row is None:
        return None
    stored = _decrypt_tokens(provider.tx, row.tokens)
    if not _needs_renewal(row, stored, now):
        return row
    refresh_token = stored.get("refresh_token")
    tokens = _refresh(provider, row.client_id, refresh_token) if refresh_token else None
    if tokens is None:
        web_store.remove_web_session(session, secret_hash)
        return None
    expires_at = now + timedelta(seconds=tokens["expires_in"])
    web_store.renew_web_session(session, secret_hash, _encrypt_tokens(provider.tx, tokens, row.subject), expires_at)
    return web_store.use_web_session(session, secret_hash, now, is_idle=is_idle)


def _refresh(provider: Provider, client_id: str, refresh_token: str) -> dict[str, Any] | None:
    """Renew the tokens of one of the platform's own clients. This does the same as the refresh token grant, but as a
    direct call instead of an HTTP request."""
    session, now = provider.session, provider.now
    claimed = refresh_tokens.claim(session, refresh_token, client_id, None, now)
    client = store.get_client(session, client_id)
    account = store.get_account(session, claimed.family.subject) if claimed else None
    if claimed is None or client is None or not client.is_live(now) or account is None:
        return None
    return issue_tokens(provider, client, Grantee(account, claimed.family, claimed=claimed), claimed.family.scope)


def _cipher(tx: Transaction) -> Cipher:
    return tx.keys.cipher("web-sessions")


def _encrypt_tokens(tx: Transaction, tokens: dict[str, Any], subject: str) -> bytes:
    """Return the encrypted tokens of a session. They contain the person's day of birth, too. So a page can know the age
    without decrypting the ID number."""
    stored = {name: tokens[name] for name in ("access_token", "refresh_token") if name in tokens}
    number = get_confirmed(tx.session, tx.keys.vault, subject, ID_NUMBER)
    born = {"born": id_numbers.birth_date(number).isoformat()} if number else {}
    return _cipher(tx).encrypt(json.dumps(stored | born).encode())


def _age(born: str | None, now: datetime) -> int | None:
    """Return the person's age in whole years, or None if they have not confirmed an ID number."""
    return None if born is None else age_on(day_of(now), date.fromisoformat(born))


def _decrypt_tokens(tx: Transaction, encrypted: bytes) -> dict[str, str]:
    """Return the decrypted tokens of a session. If they cannot be decrypted, the result is empty, and the session
    counts as ended."""
    try:
        tokens: dict[str, str] = json.loads(_cipher(tx).decrypt(bytes(encrypted)))
    except DecryptionError:
        return {}
    return tokens


def _replace(tx: Transaction, previous: str, family_id: str, subject: str) -> None:
    """End the browser's previous session, because a new one replaces it. Visits of citizens at the counter continue.

    So a clerk who signs in again, for example in another tab, can go on serving the same citizen.
    """
    family_before = web_store.remove_web_session(tx.session, hash_secret(previous))
    if family_before is not None:
        counter_visits.move(tx.session, subject, family_before, family_id)
        oauth_store.revoke_family(tx.session, family_before, tx.now)


def end_web_session(tx: Transaction, secret: str) -> None:
    """End the gateway's session with this secret, and revoke its tokens."""
    family_id = web_store.remove_web_session(tx.session, hash_secret(secret))
    if family_id is not None:
        oauth_store.revoke_family(tx.session, family_id, tx.now)


def _masked_mail(tx: Transaction, subject: str) -> str | None:
    """Return the person's masked email address, such as `w***@example.org`. Only the person can recognise it."""
    mail = get_address(tx.session, tx.keys.vault, subject, EMAIL)
    return mask(EMAIL, mail.value) if mail else None
