"""The waiting period of an account recovery, after which the person is sent the password reset link. A recovery ends
when it is finished, when the owner stops it, or when the owner signs in or changes the password.

Rows are always locked in this order, to avoid deadlocks: pending sign-ins, all recoveries of the account (`lock`),
attempts, timers, links, single recoveries, the account, sessions.
"""

from __future__ import annotations

import uuid
from collections.abc import Collection
from datetime import timedelta

from chassis.db import job_scheduler
from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from onehall.contracts import security
from services.identity.authentication.otp import store as code_store
from services.identity.authentication.otp.domain import ADDRESS_OF
from services.identity.authentication.security_notices import commands as notices
from services.identity.authentication.security_notices import store as notice_store
from services.identity.core.transaction import Transaction
from services.identity.people.account_recovery import store
from services.identity.people.account_recovery.domain import BY_STAFF, LINK_LIFETIME
from services.identity.people.account_recovery.store import Recovery

READY = "recovery.ready"


def lock(session: Session, subject: str) -> None:
    """Lock all recoveries of an account until the transaction ends. Only one transaction at a time may begin, finish or
    stop one, because this changes several rows."""
    code_store.lock(session, [f"recovery:{subject}"])


def begin(
    tx: Transaction,
    subject: str,
    way: str,
    *,
    loses_factors: bool,
    wait: timedelta,
    locale: str | None = None,
) -> Recovery:
    """Begin the waiting time of a recovery and return it. If the person already waits for one of the same kind, return
    that one. The caller must have called `lock`.

    So a person who begins again waits neither longer nor shorter. The link will be in the language `locale`. All other
    messages are in the account's language.
    """
    now, ready_at = tx.now, tx.now + wait
    for known in store.list_of(tx.session, subject):
        if known.way == way:
            is_as_good = known.loses_factors == loses_factors and known.ready_at <= ready_at and now < known.expires_at
            if is_as_good:
                return _again(tx, known)
            end(tx.session, known)
    expires_at = ready_at + LINK_LIFETIME
    recovery = Recovery(str(uuid.uuid4()), subject, way, loses_factors, now, ready_at, expires_at, locale)
    store.add(tx.session, recovery)
    job_scheduler.at(tx.session, ready_at, READY, recovery.id, {})
    notices.notify_change(tx, subject, security.RECOVERY_BEGUN)
    return recovery


def _again(tx: Transaction, known: Recovery) -> Recovery:
    if known.ready_at <= tx.now:
        # the waiting time is over, but the person has not received the link or has lost it, so send a new one
        notice_store.end_links(tx.session, known.id)
        _send_link(tx, known)
    return known


def on_ready(tx: Transaction, due: Due) -> None:
    """Send the link for a new password, because the waiting time is over. It goes to the address that the person has
    proved. All other addresses of the account get a notice. Its code looks like that of the link but stops the
    recovery, so no address gets both."""
    recovery = store.get(tx.session, due.key, tx.now)
    if recovery is None or store.get_recoverable(tx.session, recovery.subject) is None:
        return
    notices.notify_change(tx, recovery.subject, security.RECOVERY_READY, except_channels=[recovery.way])
    _send_link(tx, recovery)


def _send_link(tx: Transaction, recovery: Recovery) -> None:
    link = notices.add_link(tx, recovery.subject, recovery.id, recovery.expires_at, recovery.locale)
    notices.send_link(tx.session, recovery.subject, link, ADDRESS_OF[recovery.way])


def cancel(session: Session, subject: str, *, spared: Collection[str] = ()) -> bool:
    """Stop the recoveries of the account, so that their links do not work any more. Return whether there were any.
    Those that were begun in one of the ways `spared` go on."""
    lock(session, subject)
    ended = [end(session, each) for each in store.list_of(session, subject) if each.way not in spared]
    store.remove_attempts(session, subject)
    return any(ended)


def cancel_by_sign_in(tx: Transaction, subject: str) -> None:
    """Stop the recoveries of an account because its owner has signed in with all factors, and so needs none."""
    if store.list_of(tx.session, subject):
        cancel_by_owner(tx, subject)


def cancel_by_owner(tx: Transaction, subject: str) -> None:
    """Stop the recoveries of an account because its owner has signed in, or has changed how they sign in.

    Recoveries that a clerk or an operator has begun go on. Staff have checked who the person is, and whoever has signed
    in may be somebody else who has got this person's password.
    """
    if cancel(tx.session, subject, spared=BY_STAFF):
        notices.notify_change(tx, subject, security.RECOVERY_CANCELLED)


def end(session: Session, recovery: Recovery) -> bool:
    """Delete a recovery with its timer and its link. Return False if another transaction has already deleted it."""
    job_scheduler.cancel(session, READY, recovery.id)
    notice_store.end_links(session, recovery.id)
    return store.take(session, recovery.id) is not None
