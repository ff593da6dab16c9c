"""Fans out a company's notifications to the members whose rights cover the service.

The company keeps a message of its own for each event. Nobody reads it: it marks the members' messages and deliveries
of this event as the company's, and holds the notification while nobody can get it.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from onehall.contracts.actors import COMPANY_PREFIX, is_company
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import CompanyMembersChanged
from services.notify import store
from services.notify.domain import DEFAULT_CHANNELS, INBOX, NOTIFICATION_CHANNELS
from services.notify.preferences.topics import ACTION, COMPANY_INVITED, NEW_REPRESENTATIVE, events_of, topic_of

HELD_DAYS: Final = 30

# members and cases come from different queues, so a notification could otherwise miss somebody who joins or leaves
_LOCK = text("SELECT pg_advisory_xact_lock(hashtextextended(:company, 0))")
_MEMBERS = text("SELECT account, items FROM company_members WHERE company = :company ORDER BY account")
_JOIN = text(
    "INSERT INTO company_members (company, account, items) VALUES (:company, :account, :items)"
    " ON CONFLICT (company, account) DO UPDATE SET items = excluded.items"
)
_LEAVE = text(
    """
    WITH gone AS (DELETE FROM company_members WHERE company = :company AND account = :account)
    DELETE FROM deliveries AS d WHERE recipient = :account AND status = 'pending'
        AND EXISTS (SELECT FROM messages WHERE event_id = d.event_id AND recipient = :company)
    """
)
_HELD = text(
    """
    SELECT CAST(event_id AS text) AS event_id, event, recipient, at, number, item, department, answer_by, ticket
    FROM messages AS own WHERE recipient = :company AND at > now() - make_interval(days => :days)
        AND NOT EXISTS (SELECT FROM messages WHERE event_id = own.event_id AND recipient <> :company)
    ORDER BY at, id
    """
)
_WAITING = text(
    """
    SELECT own.recipient, count(DISTINCT coalesce(m.number, m.item)) AS matters
    FROM messages AS m JOIN messages AS own ON own.event_id = m.event_id AND starts_with(own.recipient, :prefix)
    WHERE m.recipient = :account AND m.read_at IS NULL AND m.event = ANY (:events) GROUP BY own.recipient
    """
)


def add_notification(session: Session, notice: store.Notice, channels: Sequence[str]) -> None:
    """Notify an applicant, who may be a person or a company."""
    if not is_company(notice.recipient):
        store.add_notification(session, notice, channels)
        return
    session.execute(_LOCK, {"company": notice.recipient})
    members = session.execute(_MEMBERS, {"company": notice.recipient}).all()
    accounts = [account for account, items in members if not items or notice.item in items]
    # a company has no email address, so without members its mail falls back to a letter
    store.add_notification(session, notice, [INBOX] if accounts else _channels_of(notice, DEFAULT_CHANNELS))
    for account in accounts:
        _notify_member(session, notice, account, channels)


def follow_members(session: Session, envelope: Envelope) -> None:
    event = envelope.data
    if not isinstance(event, CompanyMembersChanged):
        raise TypeError(f"{envelope.type} is about no company")
    member = {"company": event.company, "account": event.account}
    session.execute(_LOCK, member)
    if event.change == "invited":
        _announce(session, envelope, COMPANY_INVITED, event.account)
    elif event.change == "left":
        session.execute(_LEAVE, member)
    elif event.change == "joined":
        _join(session, event)
        if event.role == "representative":
            for account in session.execute(_MEMBERS, member).scalars().all():
                _announce(session, envelope, NEW_REPRESENTATIVE, account)


def count_waiting(session: Session, account: str) -> dict[str, int]:
    """Return for each company how many of its matters have unread messages that demand action."""
    values = {"account": account, "prefix": COMPANY_PREFIX, "events": events_of([ACTION])}
    return {row.recipient: row.matters for row in session.execute(_WAITING, values)}


def _join(session: Session, event: CompanyMembersChanged) -> None:
    member = {"company": event.company, "account": event.account}
    items = [] if event.items == "-" else event.items.split()
    session.execute(_JOIN, member | {"items": items})
    for held in session.execute(_HELD, member | {"days": HELD_DAYS}).all():
        if not items or held.item in items:
            _notify_member(session, store.Notice(**held._mapping), event.account, NOTIFICATION_CHANNELS)


def _announce(session: Session, envelope: Envelope, text_key: str, account: str) -> None:
    store.add_notification(session, store.Notice(envelope.id, text_key, account, envelope.time), DEFAULT_CHANNELS)


def _notify_member(session: Session, notice: store.Notice, account: str, channels: Sequence[str]) -> None:
    own = replace(notice, recipient=account, is_helped=False)
    store.add_notification(session, own, _channels_of(notice, channels), letters_to=notice.recipient)


def _channels_of(notice: store.Notice, channels: Sequence[str]) -> Sequence[str]:
    return channels if topic_of(notice.event) == ACTION else [INBOX]
