"""Signs people in at a kiosk. They enter a code from a text message, and the end of their ID number.

This is the same as signing in with a code on the web (`by_otp`), and the same people can use it. But a kiosk does not
ask for a second factor, because nobody should enter one where strangers stand. A person who has a second factor is told
after both answers that they cannot sign in here.

Kiosks and the web share their rate limits, so a kiosk gives an attacker no extra guesses. A list of registered kiosks
would not stop phishing with a kiosk's QR code, because a phisher needs no kiosk.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any, Final

from onehall.contracts import security
from onehall.contracts.errors import SessionEnded, SignInRefused
from services.identity.authentication.auth_factors import store
from services.identity.authentication.auth_factors.domain import BY_MESSAGE, KNOWLEDGE, PendingSignIn
from services.identity.authentication.security_notices.commands import notify_change
from services.identity.core.encryption import new_secret
from services.identity.core.identifiers.domain import PHONE, require_normalized
from services.identity.core.rate_limits import limiter
from services.identity.core.rate_limits import store as limit_store
from services.identity.core.rate_limits.domain import KNOWLEDGE_IP, KNOWLEDGE_OF_ALL
from services.identity.core.transaction import Call, Transaction
from services.identity.login import by_otp, two_factor
from services.identity.login.browser_session import Browser
from services.identity.oauth import device_sign_in
from services.identity.oauth.domain import TokenFamily
from services.identity.oauth.server import Provider
from services.identity.oauth.tokens import issue_tokens
from services.identity.oauth.web_sessions.commands import save_web_session

CLIENT: Final = "kiosk"
SCOPE: Final = "openid cases offline_access"
CHANNEL: Final = "kiosk"


def begin(tx: Transaction, phone: str, locale: str) -> str:
    """Send a code for a sign-in at a kiosk by text message, and return the code's id (its challenge), which must be
    sent back with the digits. The response is the same if the number has no account.

    Raise `InvalidInput`, and `TooManyAttempts` in the same cases as `by_otp.begin`.
    """
    at_kiosk = replace(tx, actor=replace(tx.actor, channel=CHANNEL))
    return by_otp.begin(at_kiosk, require_normalized(PHONE, phone), locale, device=None)


def prove(call: Call, challenge: str, code: str) -> str:
    """Check the code for a sign-in at a kiosk. Return a secret by which `finish` finds the sign-in, which still needs
    the end of the ID number. Raise `SignInRefused` for a wrong code."""
    return str(by_otp.prove(call, challenge, code, Browser(CHANNEL))["pending"])


def finish(provider: Provider, secret: str, end: str, previous: str | None) -> dict[str, Any]:
    """Check the end of the ID number, and sign the person in at the kiosk. Return `session`, the secret of the new
    session. If the answer was wrong, return `pending`, with which they can try again. If the account has a second
    factor, return `second_factor`, because the person cannot sign in here.

    Raise `SessionEnded` if the sign-in took too long or had too many wrong answers. Raise `TooManyAttempts` after too
    many wrong answers from the same IP address or at all kiosks together.
    """
    tx = provider.tx
    pending = two_factor.require_pending(tx, secret, lock=True)
    if pending.channel != CHANNEL:
        raise SessionEnded
    shared = [*tx.keys.limits.of_ip(KNOWLEDGE_IP), tx.keys.limits.bucket(KNOWLEDGE_OF_ALL, "*")]
    limiter.enforce_rate_limit(tx, shared)
    store.count_attempt(tx.session, pending.secret_hash)
    if not two_factor.is_known(tx, pending.subject, end):
        return {"pending": secret}
    limit_store.refund(tx.session, shared)
    store.remove_pending(tx.session, pending.secret_hash)
    if not store.get_factors(tx.session, pending.subject).is_empty:
        return {"second_factor": True}
    return {"session": _open(provider, pending, previous)}


def _open(provider: Provider, pending: PendingSignIn, previous: str | None) -> str:
    """Open the person's session at the kiosk, and send the owner of the account a notice. Return the secret of the
    session."""
    client = provider.query_client(CLIENT)
    family = TokenFamily(
        id=new_secret(),
        client_id=CLIENT,
        subject=pending.subject,
        scope=SCOPE,
        signed_in_at=provider.now,
        amr=(*BY_MESSAGE, KNOWLEDGE),
        created_at=provider.now,
    )
    grantee = device_sign_in.begin(provider.tx, client.registration, family) if client else None
    if client is None or grantee is None:
        raise SignInRefused
    notify_change(provider.tx, pending.subject, security.AT_KIOSK)
    tokens = issue_tokens(provider, client.registration, grantee, SCOPE)
    return save_web_session(provider, CLIENT, tokens, previous)
