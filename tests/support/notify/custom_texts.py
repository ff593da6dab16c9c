"""Saves and publishes texts of notifications, as an operator who has just opened their page."""

from __future__ import annotations

from typing import Any

from chassis.db.database import Session
from onehall.contracts.actors import Actor
from services.notify.custom_templates import commands, store


def save_text(
    session: Session, actor: Actor, event: str, channel: str, texts: object, approved: object
) -> dict[str, Any]:
    newest = store.find_newest(session, event, channel)
    revision = newest.version if newest else commands.SHIPPED
    return commands.save_text(session, actor, event, channel, texts, approved, revision)


def publish_text(session: Session, actor: Actor, event: str, channel: str, version: int | None) -> None:
    in_use = store.list_published(session).get((event, channel))
    commands.publish_text(session, actor, event, channel, version, in_use.version if in_use else commands.SHIPPED)
