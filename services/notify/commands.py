"""What people do with their own notifications: they mark them as read, and save preferences."""

from __future__ import annotations

import uuid
from typing import Any

from chassis.db.database import Session
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from services.notify import store
from services.notify.contact_and_case_client import Contact
from services.notify.locales import LOCALES
from services.notify.preferences import commands as preference_commands
from services.notify.settings import DEFAULT_ZONE


def mark_read(session: Session, actor: Actor, message_id: str) -> None:
    try:
        known = store.mark_read(session, require_subject(actor, "read_inbox"), str(uuid.UUID(message_id)))
    except ValueError, AttributeError, TypeError:
        known = False
    if not known:
        raise NotFound("message", message_id)


def set_preferences(
    session: Session,
    actor: Actor,
    preferences: dict[str, Any],
    time_zone: str = DEFAULT_ZONE,
    contact: Contact | None = None,
) -> dict[str, Any]:
    """Save a person's preferences for messages and return all of them. Fields that are missing in `preferences` do not
    change."""
    return preference_commands.save(session, require_subject(actor, "set_preferences"), preferences, time_zone, contact)


def choose_language(session: Session, actor: Actor, locale: str) -> None:
    """Save the language that a person has chosen on a page. Their other preferences do not change."""
    subject = require_subject(actor, "set_preferences")
    if locale not in LOCALES:
        raise InvalidInput([{"pointer": "/locale", "rule": "enum", "value": list(LOCALES)}])
    store.set_language(session, subject, locale)


def require_subject(actor: Actor, action: str) -> str:
    # messages are for the person only, not for somebody who acts for them
    if not actor.subject or actor.act is not None:
        raise NotPermitted(action)
    return actor.subject
