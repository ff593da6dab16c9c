"""Loads and saves the gateway's sessions. Callers pass secrets as hashes."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import and_, bindparam, delete, exists, insert, select, update

from chassis.db.database import Session
from services.identity.authentication.sessions.domain import is_session_live
from services.identity.authentication.sessions.store import SEEN_STEP, touch
from services.identity.core import tables
from services.identity.core.assurance import CHECKED
from services.identity.core.identifiers.domain import DOCUMENTS, EMAIL
from services.identity.core.identifiers.tables import identifiers
from services.identity.core.store import ACCOUNT_DETAILS, IS_OPEN

_IS_UNREACHABLE = (
    identifiers.c.subject == tables.web_sessions.c.subject,
    identifiers.c.kind == EMAIL,
    identifiers.c.unreachable_at.is_not(None),
)

# this is true exactly if `prefill_facts` finds a verification
_IS_VERIFIED = and_(
    tables.accounts.c.assurance >= CHECKED,
    exists().where(
        identifiers.c.subject == tables.accounts.c.subject,
        identifiers.c.kind.in_(DOCUMENTS),
        identifiers.c.confirmed_at.is_not(None),
    ),
).label("is_verified")
_GET_IS_VERIFIED = (
    select(_IS_VERIFIED).select_from(tables.accounts).where(tables.accounts.c.subject == bindparam("subject"))
)

_GET_WEB = (
    select(
        tables.web_sessions,
        tables.clients.c.channel,
        tables.browser_sessions.c.signed_in_at,
        *ACCOUNT_DETAILS,
        tables.accounts.c.language_chosen,
        tables.accounts.c.large_text,
        exists().where(*_IS_UNREACHABLE).label("is_unreachable"),
        _IS_VERIFIED,
    )
    .join(tables.accounts, tables.accounts.c.subject == tables.web_sessions.c.subject)
    .join(tables.clients, tables.clients.c.id == tables.web_sessions.c.client_id)
    .outerjoin(tables.browser_sessions, tables.browser_sessions.c.sid == tables.web_sessions.c.sid)
    .where(tables.web_sessions.c.secret_hash == bindparam("secret"), *IS_OPEN)
)

_LOCK_WEB = _GET_WEB.with_for_update(of=tables.web_sessions)


def is_verified(session: Session, subject: str) -> bool:
    return bool(session.execute(_GET_IS_VERIFIED, {"subject": subject}).scalar())


def add_web_session(session: Session, row: dict[str, Any]) -> None:
    session.execute(insert(tables.web_sessions).values(row))


def use_web_session(
    session: Session, secret_hash: str, now: datetime, *, lock: bool = False, is_idle: bool = False
) -> Any | None:
    """Return the gateway's session with this secret, and the person's account. Return None if it has ended. With
    `lock`, its row stays locked until the transaction ends, for renewing its tokens.

    The session ends together with the browser session to which it belongs. Using it also counts as a use of that one,
    so both last longer. With `is_idle`, they do not, because the page is only open and nobody uses it.
    """
    row = session.execute(_LOCK_WEB if lock else _GET_WEB, {"secret": secret_hash}).first()
    if row is None or not _is_web_session_live(row, now):
        return None
    if now - row.seen_at > SEEN_STEP and not (lock or is_idle):
        # lock the rows in the same order as when sessions end (`sessions.store`), so that the two cannot deadlock
        touch(session, row.sid, now)
        web_session = tables.web_sessions
        session.execute(update(web_session).where(web_session.c.secret_hash == secret_hash).values(seen_at=now))
    return row


def _is_web_session_live(row: Any, now: datetime) -> bool:
    if not is_session_live(row.created_at, row.seen_at, now, row.channel):
        return False
    # some sessions belong to no browser session, such as those at a kiosk. They have only their own lifetime
    if row.sid is None:
        return True
    return row.signed_in_at is not None and is_session_live(row.signed_in_at, row.seen_at, now)


def renew_web_session(session: Session, secret_hash: str, tokens: bytes, expires_at: datetime) -> None:
    session.execute(
        update(tables.web_sessions)
        .where(tables.web_sessions.c.secret_hash == secret_hash)
        .values(tokens=tokens, access_token_expires_at=expires_at)
    )


def remove_web_session(session: Session, secret_hash: str) -> str | None:
    """Delete the gateway's session, and return the id of its token family, so that the tokens can be revoked. Return
    None if there was no such session."""
    web_session = tables.web_sessions
    return session.execute(
        delete(web_session).where(web_session.c.secret_hash == secret_hash).returning(web_session.c.family_id)
    ).scalar()
