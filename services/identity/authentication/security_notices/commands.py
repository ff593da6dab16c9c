"""Adds the security notices that notify the owner of an account on every channel that the password, a second factor or
an address has changed.

A notice is added in the transaction of the change. The addresses are not decrypted here, because the service `notify`
asks for them when it sends the notice.
"""

from __future__ import annotations

import secrets
from collections.abc import Collection, Sequence
from datetime import datetime, timedelta
from typing import Any

from chassis.db.database import Session
from chassis.messaging import outbox
from onehall.contracts import security
from onehall.contracts.actors import Actor
from onehall.contracts.events import SecurityChanged
from services.identity.authentication.otp.domain import CHANNEL_OF
from services.identity.authentication.security_notices import disputes, store
from services.identity.core import store as identity_store
from services.identity.core.transaction import Transaction

LIFETIME = timedelta(days=7)
"""How long the owner can answer "this was not me" to a notice, and how long we try to send it."""


def notify_change(
    tx: Transaction,
    subject: str,
    change: str,
    *,
    previous: Any | None = None,
    displaced: Sequence[Any] = (),
    language: str | None = None,
    except_channels: Collection[str] = (),
) -> str:
    """Add a notice that a security setting of the account has changed, and return the notice's id. The account stays
    locked until the transaction ends.

    `change` is a word from `contracts.security`. If an address has changed, `previous` is its row from before the
    change, because the old address gets the notice, too. `displaced` are such rows of addresses that the account has
    lost in a dispute (see the module `disputes`), the newest first. For each kind of address, the newest gets all
    notices from then on. The oldest gets only this notice, because a thief may have changed the address again before
    the dispute. `language` is the new language of the account, if the change has brought one.
    `except_channels` do not get the notice, because they get another message, or may not reach the owner.
    """
    session = tx.session
    lifetime = disputes.MAX_DURATION if change == security.REFUSED else LIFETIME
    notice = _add(session, subject, change, {"told_at": tx.now, "expires_at": tx.now + lifetime})
    newest = {row.kind: row for row in reversed(displaced)}
    oldest = {row.kind: row for row in displaced if row.blind_index != newest[row.kind].blind_index}
    lost = [(row, True) for row in newest.values()] + [(row, False) for row in oldest.values()]
    lost += [(previous, False)] if previous is not None else []
    for address, is_displaced in lost:
        store.add_address(session, notice, address, is_displaced=is_displaced)
    channels = [f"{CHANNEL_OF[row.kind]}-{security.DISPLACED if is_ else security.FORMER}" for row, is_ in lost]
    channels += store.copy_addresses(session, notice, subject, tx.now)
    channels = [channel for channel in channels if channel not in except_channels]
    _publish(session, subject, change, notice, _worthwhile(change, channels), language)
    return notice


def add_link(tx: Transaction, subject: str, recovery: str, expires_at: datetime, locale: str | None = None) -> str:
    """Add a notice with a link to set a new password, for the recovery with this id. It is not sent yet. Return the
    notice's id."""
    times: dict[str, datetime] = {"told_at": tx.now, "expires_at": expires_at}
    about = {"recovery": recovery, "locale": locale}
    return _add(tx.session, subject, security.RECOVERY_LINK, times | about)


def send_link(session: Session, subject: str, link: str, kind: str) -> None:
    """Send a notice with a link to set a new password. It only goes to the address with which the person began the
    recovery."""
    store.copy_address(session, link, subject, kind)
    _publish(session, subject, security.RECOVERY_LINK, link, [CHANNEL_OF[kind]])


def _add(session: Session, subject: str, change: str, more: dict[str, Any]) -> str:
    if change not in security.CHANGES:
        raise ValueError(f"no word for a change: {change}")
    notice = secrets.token_hex(16)
    row = {"id": notice, "subject": subject, "change": change, "recovery": None, "locale": None}
    store.add(session, row | more)
    return notice


def _worthwhile(change: str, channels: list[str]) -> list[str]:
    """Return the channels in which a notice is sent. The text message is left out if the owner does not need it,
    because a phone number can only get a few messages a day, and one-time codes need them.

    After a sign-in at a kiosk, the same phone has just received a code. And a notice about a new browser is enough by
    email, if the owner has an email address.
    """
    is_notified_otherwise = change == security.AT_KIOSK or (change == security.NEW_DEVICE and security.MAIL in channels)
    return [channel for channel in channels if channel != security.SMS] if is_notified_otherwise else channels


def _publish(
    session: Session, subject: str, change: str, notice: str, channels: list[str], language: str | None = None
) -> None:
    sequence = identity_store.next_sequence(session, subject)
    event = SecurityChanged(subject, change, notice, " ".join(sorted(channels)) or "-", language or "-")
    outbox.add(session, event, sequence=sequence, actor=Actor(subject=subject, client="identity"))
