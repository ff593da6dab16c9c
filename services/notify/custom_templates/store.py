"""The table of the custom templates ("texts") that operators have written. Each saved text is a new version, and all
versions are kept."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from sqlalchemy import Row, text

from chassis.db.database import Session

EVERYWHERE = ""
"""The value of `channel` for a text that is used on all channels that have none of their own."""


@dataclass(frozen=True, slots=True)
class Text:
    """A version of a text in every language. `texts` has the subject and the body for each locale. The versions of an
    event are numbered together, whatever their channel is.

    `approved` has the templates that providers have approved for this text: locale -> provider -> template.
    """

    event: str
    channel: str
    version: int
    texts: Mapping[str, Mapping[str, str]]
    approved: Mapping[str, Mapping[str, str]] = field(default_factory=dict)


_LOCK = text("SELECT pg_advisory_xact_lock(hashtext('message_texts'), hashtext(:event))")
_SAVE = text(
    """
    INSERT INTO message_texts (event, channel, version, texts, approved, author)
    SELECT :event, :channel, COALESCE(max(version), 0) + 1, CAST(:texts AS jsonb), CAST(:approved AS jsonb), :author
    FROM message_texts WHERE event = :event
    RETURNING version
    """
)
_PUBLISH = text(
    "UPDATE message_texts SET published_at = clock_timestamp()"
    " WHERE event = :event AND channel = :channel AND version = :version"
)
_WITHDRAW = text("UPDATE message_texts SET published_at = NULL WHERE event = :event AND channel = :channel")
_PUBLISHED = text(
    """
    SELECT DISTINCT ON (event, channel) event, channel, version, texts, approved FROM message_texts
    WHERE published_at IS NOT NULL ORDER BY event, channel, published_at DESC, version DESC
    """
)
_FIND = text(
    "SELECT event, channel, version, texts, approved FROM message_texts WHERE event = :event AND version = :version"
)
_NEWEST = text(
    "SELECT event, channel, version, texts, approved FROM message_texts"
    " WHERE event = :event AND channel = :channel ORDER BY version DESC LIMIT 1"
)
_VERSIONS = text(
    "SELECT version, author, saved_at, published_at FROM message_texts"
    " WHERE event = :event AND channel = :channel ORDER BY version DESC"
)


def lock_event(session: Session, event: str) -> None:
    """Take an advisory lock on the texts about an event until the transaction ends, so that changes are made one after
    the other."""
    session.execute(_LOCK, {"event": event})


def save(session: Session, saved: Text, author: str) -> int:
    """Save a text as the next version, and return its number. Call `lock_event` before this in the same transaction."""
    key = {"event": saved.event, "channel": saved.channel}
    content = {"texts": json.dumps(saved.texts), "approved": json.dumps(saved.approved), "author": author}
    return int(session.execute(_SAVE, key | content).scalar_one())


def publish(session: Session, event: str, channel: str, version: int) -> bool:
    """Use this version of a text from now on. Return False if there is no such version."""
    key = {"event": event, "channel": channel, "version": version}
    return bool(session.execute(_PUBLISH, key).rowcount)


def withdraw(session: Session, event: str, channel: str) -> None:
    """Stop using the operators' text for this event and channel. The text that came with the release is used again."""
    session.execute(_WITHDRAW, {"event": event, "channel": channel})


def list_published(session: Session) -> dict[tuple[str, str], Text]:
    """Return the published text for each pair of an event and a channel."""
    return {(row.event, row.channel): Text(*row) for row in session.execute(_PUBLISHED)}


def find(session: Session, event: str, version: int) -> Text | None:
    row = session.execute(_FIND, {"event": event, "version": version}).one_or_none()
    return Text(*row) if row else None


def find_newest(session: Session, event: str, channel: str) -> Text | None:
    row = session.execute(_NEWEST, {"event": event, "channel": channel}).one_or_none()
    return Text(*row) if row else None


def list_versions(session: Session, event: str, channel: str) -> Sequence[Row[Any]]:
    return session.execute(_VERSIONS, {"event": event, "channel": channel}).all()
