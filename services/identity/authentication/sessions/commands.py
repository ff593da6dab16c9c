"""Begins and ends browser sessions. Everything that depends on a session, such as tokens, ends in the same transaction.
After that, the clients are notified (see the package `notices`)."""

from __future__ import annotations

import logging
import uuid
from collections.abc import Collection
from dataclasses import replace
from datetime import datetime

from chassis.db.database import Session
from services.identity.authentication.device_flow import store as device_store
from services.identity.authentication.push_endpoints import store as endpoint_store
from services.identity.authentication.sessions import store
from services.identity.authentication.sessions.domain import (
    MAX_BROWSER,
    NOTICE_LIFETIME,
    UNDELIVERABLE,
    BrowserSession,
    Reason,
    new_sid,
)
from services.identity.authentication.sessions.store import ClientSession
from services.identity.core import metrics
from services.identity.core.clients.domain import is_staff_client
from services.identity.core.encryption import hash_secret
from services.identity.core.transaction import Transaction

log = logging.getLogger(__name__)

_EXPIRY_BATCH = 200


def begin(
    tx: Transaction,
    secret: str,
    signed_in: BrowserSession,
    channel: str,
    *,
    previous: str | None = None,
    browser: str | None = None,
) -> None:
    """Begin a session after a sign-in. `secret` is a new one, so that nobody who knew the browser's old secret
    (`previous`) can use the session (session fixation).

    If the browser already has a session of the same person, it continues with the new secret, and clients need not be
    notified. If it has a session of another person, that one ends.
    """
    short = browser[:MAX_BROWSER] if browser else None
    before = hash_secret(previous) if previous is not None else None
    if before is not None and store.renew(tx.session, before, hash_secret(secret), signed_in, channel, short):
        return
    if before is not None:
        _end(tx, store.take_by_secret(tx.session, before), Reason.REPLACED)
    store.add(tx.session, hash_secret(secret), replace(signed_in, sid=new_sid()), channel, short)


def sign_out(tx: Transaction, secret: str) -> None:
    """End the session of this browser. The person is then signed out at all clients."""
    _end(tx, store.take_by_secret(tx.session, hash_secret(secret)), Reason.SIGNED_OUT)


def end_session(tx: Transaction, subject: str, sid: str) -> bool:
    """End one session of the person, which may be in another browser. Return False if there is no such session."""
    taken = store.take_of(tx.session, subject, sid)
    _end(tx, taken, Reason.ENDED)
    return bool(taken)


def end_sessions(tx: Transaction, subject: str, *, except_for: str | None = None, reason: Reason) -> None:
    """End all sessions of the person. The session with the secret `except_for` continues. For some reasons, also end
    the access that clients have while the person is not signed in."""
    current = hash_secret(except_for) if except_for is not None else None
    current_sid = store.get_sid(tx.session, current) if current is not None else None
    _end(tx, store.take_all_of(tx.session, subject, current), reason)
    # also remove the push endpoints whose sessions have already expired
    endpoint_store.remove_others(tx.session, subject, current_sid)
    if reason.ends_all_access and except_for is None:
        # a client that somebody else has allowed could otherwise get new tokens without asking the owner
        store.remove_consents(tx.session, subject)
    if reason.ends_all_access:
        store.end_tokens_of(tx.session, subject, tx.now, except_for=current_sid)
        device_store.remove_approved(tx.session, subject)


def end_sessions_of_all(tx: Transaction, subjects: Collection[str], reason: Reason) -> None:
    """Do what `end_sessions` does for a reason that ends all access, for many people with the same few statements."""
    if subjects:
        _end(tx, store.take_of_all(tx.session, subjects), reason)
        endpoint_store.remove_browsers_of_all(tx.session, subjects)
        store.end_access_of_all(tx.session, subjects, tx.now)
        device_store.remove_approved_of_all(tx.session, subjects)


def end_apps_of_all(tx: Transaction, subjects: Collection[str]) -> None:
    """Do what `end_apps_with_staff_roles` does, for those of many people who use a third-party client."""
    for subject in store.list_with_apps(tx.session, subjects) if subjects else ():
        end_apps_with_staff_roles(tx, subject)


def end_expired(tx: Transaction) -> int:
    """End sessions that have expired, a limited number at a time. Return how many were ended."""
    taken = store.take_expired(tx.session, tx.now, _EXPIRY_BATCH)
    _end(tx, taken, Reason.EXPIRED)
    return len(taken)


def end_app(tx: Transaction, subject: str, client_id: str) -> None:
    """End everything that a person has allowed a client. Its tokens and sessions end, and it must ask for consent
    again."""
    session = tx.session
    store.remove_codes(session, subject, client_id)
    device_store.remove_approved(session, subject, client_id)
    store.remove_consent(session, subject, client_id)
    store.end_tokens_of(session, subject, tx.now, client_id=client_id)
    _queue_logout_notices(tx, store.take_client(session, subject, client_id))


def end_apps_with_staff_roles(tx: Transaction, subject: str) -> None:
    """End what a person has allowed third-party clients, because their roles have changed. The person has not agreed to
    what these clients could do with the new ones, and is asked again.

    Clients that have registered themselves get no roles, so they keep their access.
    """
    for client in store.list_apps(tx.session, subject):
        if is_staff_client(client.id, client.channel):
            end_app(tx, subject, client.id)


def remove_old_notices(session: Session, now: datetime) -> None:
    """Delete logout notices that could not be delivered within a day, and log an error. Either the process that sends
    them does not run, or a client does not accept them. An operator must look at both."""
    removed = store.remove_notices(session, now - NOTICE_LIFETIME)
    if removed:
        log.error(
            "these clients could not be told within a day that a session has ended: %s", ", ".join(sorted(set(removed)))
        )
        metrics.logout_notices.labels(UNDELIVERABLE).inc(len(removed))


def _end(tx: Transaction, sids: Collection[str], reason: Reason) -> None:
    if not sids:
        return
    store.end_tokens_of_sessions(tx.session, sids, tx.now)
    _queue_logout_notices(tx, store.take_clients(tx.session, sids))
    if reason is not Reason.EXPIRED:
        endpoint_store.remove_of_sessions(tx.session, sids)
    metrics.sessions_ended.labels(reason).inc(len(sids))


def _queue_logout_notices(tx: Transaction, ended: list[ClientSession]) -> None:
    notices = [
        {
            "id": str(uuid.uuid4()),
            "client_id": each.client_id,
            "subject": each.subject,
            "sid": each.sid,
            "created_at": tx.now,
            "next_attempt_at": tx.now,
            "attempts": 0,
        }
        for each in ended
    ]
    store.add_notices(tx.session, notices)
