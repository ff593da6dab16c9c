"""Loads and saves push endpoints, the browsers and chats in which a person gets notifications."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import delete, select, update
from sqlalchemy.dialects.postgresql import insert

from chassis.db.database import Session
from services.identity.authentication.push_endpoints.tables import endpoints
from services.identity.core.tables import browser_sessions

_ROW = endpoints.c

OF_NO_SESSION = "-"
"""The value of `sid` for an endpoint that belongs to no browser session, such as a chat. It stays when sessions end."""


def hold_session(session: Session, sid: str) -> bool:
    """Return whether this browser session still exists. If it does, nobody can end it before the transaction ends."""
    found = select(browser_sessions.c.sid).where(browser_sessions.c.sid == sid)
    return session.execute(found.with_for_update(read=True, key_share=True)).first() is not None


def save(session: Session, row: dict[str, Any]) -> None:
    """Save a push endpoint. If its address is already known, it belongs to this account from now on, because the person
    who adds it last uses the browser. Two tabs may add it at the same time."""
    added = insert(endpoints).values(row)
    session.execute(added.on_conflict_do_update(index_elements=["channel", "address_hash"], set_=row))


def remove_older(session: Session, subject: str, channel: str, limit: int) -> None:
    """Remove the account's oldest push endpoints, so that only the newest `limit` are left."""
    older = select(_ROW.id).where(_ROW.subject == subject, _ROW.channel == channel)
    surplus = older.order_by(_ROW.added_at.desc(), _ROW.id).offset(limit)
    session.execute(delete(endpoints).where(_ROW.id.in_(surplus.scalar_subquery())))


def list_of(session: Session, subjects: Collection[str]) -> Sequence[Any]:
    """Return the browsers and chats in which these accounts get notifications, the newest first."""
    found = select(endpoints).where(_ROW.subject.in_(subjects))
    return session.execute(found.order_by(_ROW.added_at.desc(), _ROW.id)).all()


def find_subject(session: Session, channel: str, address_hash: str) -> str | None:
    """Return the account that gets notifications at this address, or None."""
    held = (_ROW.channel == channel, _ROW.address_hash == address_hash)
    return session.execute(select(_ROW.subject).where(*held)).scalar_one_or_none()


def move(session: Session, endpoint: str, subject: str, sid: str) -> bool:
    """Connect a browser's push endpoint with the person's new session. Return False if the person has no such
    browser."""
    moved = update(endpoints).where(_ROW.id == endpoint, _ROW.subject == subject).values(sid=sid)
    return session.execute(moved.returning(_ROW.id)).first() is not None


def remove(session: Session, ids: Collection[str]) -> None:
    session.execute(delete(endpoints).where(_ROW.id.in_(ids)))


def remove_chats_since(session: Session, subject: str, since: datetime) -> None:
    """Remove the chats in which the account gets messages, if they were added after the time `since`."""
    added = (_ROW.subject == subject, _ROW.sid == OF_NO_SESSION, _ROW.added_at > since)
    session.execute(delete(endpoints).where(*added))


def remove_of_sessions(session: Session, sids: Collection[str]) -> None:
    session.execute(delete(endpoints).where(_ROW.sid.in_(sids)))


def remove_browsers_of_all(session: Session, subjects: Collection[str]) -> None:
    session.execute(delete(endpoints).where(_ROW.subject.in_(subjects), _ROW.sid != OF_NO_SESSION))


def remove_others(session: Session, subject: str, except_for: str | None) -> None:
    """Remove the browsers in which the account gets notifications, except the one with the session `except_for`. Chats
    stay, because they belong to no session."""
    others = (_ROW.subject == subject, _ROW.sid != OF_NO_SESSION, _ROW.sid.is_distinct_from(except_for))
    session.execute(delete(endpoints).where(*others))
