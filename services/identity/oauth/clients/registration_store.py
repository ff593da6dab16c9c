"""Loads and saves initial access tokens, with which clients register themselves, and the registrations that clients
change or delete themselves."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import delete, insert, select, update

from chassis.db.database import Session
from services.identity.core import tables


def add_initial_access_token(session: Session, token_hash: str, uses: int, expires_at: datetime) -> None:
    row = {"token_hash": token_hash, "uses_left": uses, "expires_at": expires_at}
    session.execute(insert(tables.initial_access_tokens).values(row))


def lock_initial_access_token(session: Session, token_hash: str, now: datetime) -> bool:
    """Return whether another client can register with this token. Its row stays locked until the transaction ends, so
    that two requests cannot both use it for the last time."""
    token = tables.initial_access_tokens.c
    is_good = (token.token_hash == token_hash, token.uses_left > 0, token.expires_at > now)
    return session.execute(select(token.token_hash).where(*is_good).with_for_update()).first() is not None


def spend_initial_access_token(session: Session, token_hash: str) -> None:
    token = tables.initial_access_tokens
    session.execute(update(token).where(token.c.token_hash == token_hash).values(uses_left=token.c.uses_left - 1))


def end_grants(session: Session, client_id: str, now: datetime) -> None:
    """End everything to which people have agreed for this client. Its authorization codes and tokens stop working, and
    people are asked again."""
    for table in (tables.pushed_requests, tables.authorization_codes, tables.consents):
        session.execute(delete(table).where(table.c.client_id == client_id))
    family = tables.token_families
    session.execute(
        update(family).where(family.c.client_id == client_id, family.c.revoked_at.is_(None)).values(revoked_at=now)
    )
