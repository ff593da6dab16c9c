"""Issues and verifies one-time codes (OTP), in the transaction of the caller."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from chassis.db.database import Session
from chassis.messaging import outbox
from chassis.util import request_context
from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.errors import NotPermitted, TooManyAttempts
from onehall.contracts.events import CodeIssued
from services.identity.authentication.otp import store
from services.identity.authentication.otp.domain import (
    ANNOUNCED_FOR,
    DAY,
    KINDS,
    LIFETIME,
    MAX_A_DAY_TO_ACCOUNT,
    MAX_A_DAY_TO_ADDRESS,
    RESEND_AFTER,
    SMS,
    Proved,
    Recipient,
    new_code,
    parse_code,
)
from services.identity.core.encryption import new_secret
from services.identity.core.rate_limits.domain import CODES_IP
from services.identity.core.rate_limits.limiter import enforce_rate_limit
from services.identity.core.rate_limits.store import Bucket, lock, refund
from services.identity.core.transaction import Transaction


def issue_code(tx: Transaction, recipient: Recipient, purpose: str, *, requested_in: str | None = None) -> str:
    """Issue a one-time code for an address, and return the code's id (its challenge). Whoever requested the code must
    send this id back together with the digits.

    The code is sent after the transaction. It works for five minutes and allows five guesses. If the same browser has
    requested one before, the earlier codes work, too, until one of them is used: a text message may be late, and people
    do not know which one is the newest. `requested_in` is the session of a requester who is signed in.

    Raise `TooManyAttempts` if too many codes were sent to this address or account. This also happens for an address
    that nobody has.
    """
    session, keys, now = tx.session, tx.keys.codes, tx.now
    if recipient.kind is not None and recipient.kind not in KINDS:
        raise ValueError(f"no kind of address: {recipient.kind}")
    ip_buckets = tx.keys.limits.of_ip(CODES_IP)
    enforce_rate_limit(tx, ip_buckets)
    hashes = keys.hashes("address", recipient.counted_as)
    store.lock(session, {hashes[0], recipient.subject or hashes[0]})
    _require_below_limits(session, hashes, recipient.subject, purpose, now)
    challenge, code = new_secret(), new_code()
    row = {
        "challenge": challenge,
        "purpose": purpose,
        "subject": recipient.subject,
        "kind": recipient.kind,
        "locale": recipient.locale,
        "address_hash": hashes[0],
        "address": keys.cipher.encrypt(recipient.address.encode("utf-8", "surrogatepass"), challenge.encode()),
        "code_hash": keys.hash(challenge, code) if recipient.gets_code else None,
        "code": keys.cipher.encrypt(code.encode(), challenge.encode()) if recipient.gets_code else None,
        "issued_at": now,
        "expires_at": now + LIFETIME,
        "is_claim": recipient.is_claim,
        "series": _series(tx, recipient, purpose, requested_in),
        "asked_from": ip_buckets[0].key_hash if ip_buckets else None,
    }
    store.add(session, row)
    if recipient.kind is not None:
        outbox.add(session, CodeIssued(challenge, recipient.kind), sequence=1, actor=SYSTEM)
    return challenge


def begin_with_code(tx: Transaction, recipient: Recipient, purpose: str, *, requested_in: str | None = None) -> str:
    """Issue a one-time code like `issue_code`, for the first step of something, such as a registration. If it is too
    early for another code, and the same browser has asked for one a moment before, return the id of that code."""
    try:
        return issue_code(tx, recipient, purpose, requested_in=requested_in)
    except TooManyAttempts:
        series = _series(tx, recipient, purpose, requested_in)
        earlier = store.find_live(tx.session, series, tx.now) if series else None
        if earlier is None:
            raise
        return earlier


def _series(tx: Transaction, recipient: Recipient, purpose: str, requested_in: str | None) -> str | None:
    """Return the hash that identifies a series of one-time codes: those that one browser has asked for, for the same
    person and purpose. It is None if we do not know the browser."""
    browser = request_context.browser.get() or requested_in
    person = recipient.named or recipient.subject or recipient.counted_as
    if recipient.is_claim:
        person = recipient.counted_as
    return tx.keys.codes.hash("series", f"{browser}\0{purpose}\0{person}") if browser else None


def announce(tx: Transaction, address: str, locale: str, purpose: str, kind: str = SMS) -> None:
    """Send the message of one of the `ANNOUNCEMENTS`. The caller must limit how often this happens.

    The message contains no code and does not count as one, because the person may need a code to sign in a moment
    later.
    """
    keys, challenge = tx.keys.codes, new_secret()
    row = {
        "challenge": challenge,
        "purpose": purpose,
        "kind": kind,
        "locale": locale,
        "address_hash": keys.hashes("address", f"{purpose}:{address}")[0],
        "address": keys.cipher.encrypt(address.encode(), challenge.encode()),
        "issued_at": tx.now,
        "expires_at": tx.now + ANNOUNCED_FOR,
    }
    store.add(tx.session, row)
    outbox.add(tx.session, CodeIssued(challenge, kind), sequence=1, actor=SYSTEM)


def _require_below_limits(
    session: Session, hashes: Sequence[str], subject: str | None, purpose: str, now: datetime
) -> None:
    sent = store.count_today(session, hashes, subject, purpose, now)
    if sent.last_at is not None and now < sent.last_at + RESEND_AFTER:
        raise TooManyAttempts(_seconds_until(sent.last_at + RESEND_AFTER, now))
    if sent.to_address >= MAX_A_DAY_TO_ADDRESS or sent.to_account >= MAX_A_DAY_TO_ACCOUNT:
        raise TooManyAttempts(_seconds_until(sent.oldest_at + DAY, now))


def _seconds_until(then: datetime, now: datetime) -> int:
    return max(1, int((then - now).total_seconds()) + 1)


def check_code(tx: Transaction, challenge: str, purpose: str, code: str) -> Proved | None:
    """Check a one-time code. Return the account and the address to which it was sent, or None if it is wrong, expired
    or was used already. `challenge` is the id of the code, or of a later one in the same browser (`issue_code`).

    Requesting a code counts against the rate limit of the caller's IP address, and the right code refunds this attempt.
    So people who share an IP address do not use up each other's attempts. The caller of this function must also commit
    after a wrong code, so that the guess counts.
    """
    session, keys = tx.session, tx.keys.codes
    guessed = parse_code(code) or ""
    series = store.list_series(session, challenge)
    ip_buckets = [Bucket(CODES_IP, caller) for caller in {each.asked_from for each in series} if caller is not None]
    # lock this before the rows of the codes. Issuing a code uses the same order, so the two cannot deadlock
    lock(session, ip_buckets)
    challenges = [each.challenge for each in series]
    hashes = [each for one in challenges for each in keys.hashes(one, guessed)]
    row = store.attempt(session, challenges, purpose, hashes, tx.now)
    if row is None:
        return None
    address = keys.cipher.decrypt_or_none(bytes(row.address), row.challenge.encode())
    store.end(session, challenges, tx.now)
    refund(session, ip_buckets)
    return Proved(row.subject, row.kind, address.decode("utf-8", "surrogatepass")) if address is not None else None


def confirm_sent(tx: Transaction, challenges: list[str]) -> None:
    """Delete one-time codes that were sent. Their hashes stay, and are enough to check them. Raise `NotPermitted`
    unless the caller is the client that sends codes."""
    require_sender(tx.actor, "confirm_codes_sent")
    store.forget_codes(tx.session, challenges)


def require_sender(actor: Actor, action: str) -> None:
    """Raise `NotPermitted` unless the caller is a machine client that has the scope `codes`.

    With this scope it can read the codes of everybody. So a person must not use it, even if their token contains it.
    """
    if not actor.has_scope("codes") or actor.subject != actor.client:
        raise NotPermitted(action)
