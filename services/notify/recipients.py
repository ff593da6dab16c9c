"""Resolves who gets an applicant's notification: the person, or the company's members whose rights cover the case.

What demands action then takes the first way that works:

1. each recipient's own channels (`deliveries.fall_back`);
2. the phone number of the case, for somebody whose account has no address (`sender.content_lookup`);
3. a letter. A company gets one for all members, at its postal address or else its registered one;
4. a call by an officer (`applicant_reached_reports`).

A company keeps a message of its own for each event. Nobody reads it: it records whether the company was reached, and
holds the notification while no member can get it. The members' copies name the company in `on_behalf_of`, and
are deleted when the member's rights no longer cover them.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from onehall.contracts.actors import Mandate, is_company
from onehall.contracts.authorization import Target, is_in_scope
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import CaseSubmitted, CompanyChanged, CompanyMembersChanged
from onehall.contracts.events.companies import REJOINS
from services.notify import store
from services.notify.domain import DEFAULT_CHANNELS, INBOX, NOTIFICATION_CHANNELS
from services.notify.kinds.table import (
    COMPANY_INVITED,
    MEMBER_REMOVED,
    NEW_REPRESENTATIVE,
    OF_COMPANIES,
    REPRESENTATIVE_REPLACED,
    RIGHTS_CHANGED,
    kind_of,
)
from services.notify.kinds.topics import ACTION

HELD_DAYS: Final = 30

_ANSWERS_TO_RATINGS: Final = ("rectification.answered", "rectification.closed")
"""The author was promised these, and it is not known which member has rated."""

# members and cases come from different queues, so a notification could otherwise miss somebody who joins or leaves
_LOCK = text("SELECT pg_advisory_xact_lock(hashtextextended(:company, 0))")
_MEMBERS = text("SELECT account, items FROM company_members WHERE company = :company ORDER BY account")
_JOIN = text(
    "INSERT INTO company_members (company, account, items) VALUES (:company, :account, :items)"
    " ON CONFLICT (company, account) DO UPDATE SET items = excluded.items"
)
_LEAVE = text("DELETE FROM company_members WHERE company = :company AND account = :account")
_COPIES = text(
    """
    SELECT CAST(event_id AS text) AS event_id, event, on_behalf_of AS recipient, at, number, item FROM messages
    WHERE recipient = :account AND on_behalf_of = :company AND event <> ALL (CAST(:about_members AS text[]))
    """
)
_DELETE_COPIES = text(
    """
    WITH gone AS (DELETE FROM messages WHERE recipient = :account AND event_id = ANY (CAST(:events AS uuid[])))
    DELETE FROM deliveries
    WHERE recipient = :account AND event_id = ANY (CAST(:events AS uuid[])) AND status = 'pending'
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
_ADD_PART = text(
    """
    INSERT INTO bundle_parts (number, bundle)
    SELECT :number, :bundle WHERE :bundle <> '-'
    UNION SELECT :number, item FROM messages WHERE event_id = CAST(:filing AS uuid) AND recipient = :company
    ON CONFLICT DO NOTHING
    """
)
_BUNDLES = text("SELECT number, bundle FROM bundle_parts WHERE number = ANY (CAST(:numbers AS text[]))")
_SAVE_NAME = text(
    """
    INSERT INTO company_names (company, name, version) VALUES (:company, :name, :version)
    ON CONFLICT (company) DO UPDATE SET name = excluded.name, version = excluded.version
    WHERE company_names.version < excluded.version
    """
)
_TEXT_OF_CAUSE: Final = {"removed": MEMBER_REMOVED, "replaced": REPRESENTATIVE_REPLACED}


def add_notification(session: Session, notice: store.Notice, channels: Sequence[str], visitor: str = "-") -> None:
    """Notify an applicant, who may be a person or a company. The member who comes as its `visitor` also gets mere
    progress on their own channels."""
    if not is_company(notice.recipient):
        store.add_notification(session, notice, channels)
        return
    session.execute(_LOCK, {"company": notice.recipient})
    members = session.execute(_MEMBERS, {"company": notice.recipient}).all()
    (target,) = _list_targets(session, [notice])
    accounts = [account for account, items in members if _is_covered(target, items)]
    # a company has no email address, so without members its mail falls back to a letter
    store.add_notification(session, notice, [INBOX] if accounts else _channels_of(notice, DEFAULT_CHANNELS))
    for account in accounts:
        is_waiting = account == visitor or notice.event in _ANSWERS_TO_RATINGS
        _notify_member(session, notice, account, channels if is_waiting else _channels_of(notice, channels))


def record_bundle_part(session: Session, event: CaseSubmitted, filing: str) -> None:
    """Save in which bundle a company's case was filed, because its later events do not say so. `filing` is the event id
    of the message about the bundle's filing, which names the bundle for a part that begins later."""
    if is_company(event.applicant):
        values = {"bundle": event.joint_item, "filing": filing, "company": event.applicant}
        # messages about the whole bundle have its own number
        for number in (event.number, event.joint):
            session.execute(_ADD_PART, values | {"number": number})


def follow_name(session: Session, envelope: Envelope) -> None:
    event = envelope.data
    if not isinstance(event, CompanyChanged):
        raise TypeError(f"{envelope.type} names no company")
    session.execute(_SAVE_NAME, {"company": event.company, "name": event.company_name, "version": event.version})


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
        if event.cause != REJOINS:
            _delete_copies(session, event, _list_copies(session, event))
        if event.cause in _TEXT_OF_CAUSE:
            _announce(session, envelope, _TEXT_OF_CAUSE[event.cause], event.account)
    elif event.change == "joined":
        _join(session, event)
        if event.cause == "changed":
            _announce(session, envelope, RIGHTS_CHANGED, event.account)
        if event.role == "representative":
            for account in session.execute(_MEMBERS, member).scalars().all():
                _announce(session, envelope, NEW_REPRESENTATIVE, account)


def _join(session: Session, event: CompanyMembersChanged) -> None:
    member = {"company": event.company, "account": event.account}
    items = [] if event.items == "-" else event.items.split()
    session.execute(_JOIN, member | {"items": items})
    held = [store.Notice(**row._mapping) for row in session.execute(_HELD, member | {"days": HELD_DAYS})]
    for notice, target in zip(held, _list_targets(session, held), strict=True):
        if _is_covered(target, items):
            _notify_member(session, notice, event.account, _channels_of(notice, NOTIFICATION_CHANNELS))
    if items:
        _delete_copies(session, event, _select_uncovered(session, _list_copies(session, event), items))


def _list_copies(session: Session, event: CompanyMembersChanged) -> list[store.Notice]:
    """List the company's notifications in a member's inbox. Those about the membership are the person's own."""
    values = {"company": event.company, "account": event.account, "about_members": list(OF_COMPANIES)}
    return [store.Notice(**row._mapping) for row in session.execute(_COPIES, values)]


def _select_uncovered(session: Session, notices: Sequence[store.Notice], items: Sequence[str]) -> list[store.Notice]:
    uncovered = []
    for notice, target in zip(notices, _list_targets(session, notices), strict=True):
        if not _is_covered(target, items):
            uncovered.append(notice)
    return uncovered


def _delete_copies(session: Session, event: CompanyMembersChanged, copies: Sequence[store.Notice]) -> None:
    session.execute(_DELETE_COPIES, {"account": event.account, "events": [copy.event_id for copy in copies]})


def _list_targets(session: Session, notices: Sequence[store.Notice]) -> list[Target]:
    rows = session.execute(_BUNDLES, {"numbers": [notice.number for notice in notices]})
    bundles = {row.number: row.bundle for row in rows}
    return [Target(notice.recipient, notice.item or "", joint_item=bundles.get(notice.number)) for notice in notices]


def _is_covered(target: Target, items: Sequence[str]) -> bool:
    return not items or is_in_scope(Mandate(items=tuple(items)), target)


def _announce(session: Session, envelope: Envelope, text_key: str, account: str) -> None:
    notice = store.Notice(envelope.id, text_key, account, envelope.time, on_behalf_of=envelope.data.subject)
    store.add_notification(session, notice, DEFAULT_CHANNELS)


def _notify_member(session: Session, notice: store.Notice, account: str, channels: Sequence[str]) -> None:
    own = replace(notice, recipient=account, on_behalf_of=notice.recipient, is_helped=False)
    store.add_notification(session, own, channels)


def _channels_of(notice: store.Notice, channels: Sequence[str]) -> Sequence[str]:
    return channels if kind_of(notice.event).topic == ACTION else [INBOX]
