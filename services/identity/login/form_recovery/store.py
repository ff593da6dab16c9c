"""Loads and saves forms that people sent after their session had ended."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import delete, insert, select

from chassis.db.database import Session
from services.identity.login.form_recovery.domain import LIFETIME
from services.identity.login.form_recovery.tables import unsent_forms

_FORM = unsent_forms.c


def add(session: Session, row: dict[str, Any]) -> None:
    session.execute(insert(unsent_forms).values(row))


def remove_older(session: Session, subject: str, clerk: str | None, limit: int) -> None:
    """Delete the oldest saved forms of the person who typed them, so that only the newest `limit` are left."""
    is_theirs = _FORM.clerk == clerk if clerk else (_FORM.subject == subject) & _FORM.clerk.is_(None)
    older = select(_FORM.id).where(is_theirs).order_by(_FORM.kept_at.desc(), _FORM.id).offset(limit)
    session.execute(delete(unsent_forms).where(_FORM.id.in_(older.scalar_subquery())))


def get(session: Session, form_id: str, now: datetime) -> Any | None:
    found = select(unsent_forms).where(_FORM.id == form_id, _FORM.kept_at > now - LIFETIME)
    return session.execute(found).first()


def remove(session: Session, form_id: str, subject: str, clerk: str | None) -> None:
    is_theirs = (_FORM.subject == subject, _FORM.clerk.is_not_distinct_from(clerk))
    session.execute(delete(unsent_forms).where(_FORM.id == form_id, *is_theirs))


def remove_expired(session: Session, now: datetime) -> None:
    session.execute(delete(unsent_forms).where(_FORM.kept_at <= now - LIFETIME))
