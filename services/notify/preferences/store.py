"""The SQL statements for people's notification preferences, and for the unsubscribe tokens in mails with which they
switch a topic off."""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping, Sequence
from typing import Any

from sqlalchemy import text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared

LISTED_MAIL = "listed-mail"
"""The channel under which notifications are saved that a person's digest will list. A delivery on this channel is never
sent by itself."""

LISTED_WORK = "listed-work"
"""The channel under which notifications for an officer are saved until their daily message lists them. That message is
then sent on the channels that the officer has chosen."""

LISTED_CHAT = "listed-staff-robots"
"""The channel under which notifications for a department's group chat are saved until the daily message to this chat
lists them."""

# the row is locked, because two choices at the same time must not undo each other
_FIND = "SELECT locale, channels, topics, time_zone, quiet_hours, digest FROM preferences WHERE subject = :subject"
_SAVE = text(
    """
    INSERT INTO preferences (subject, locale, channels, topics, time_zone, quiet_hours, digest)
    VALUES (:subject, :locale, :channels, CAST(:topics AS jsonb), :time_zone, CAST(:quiet_hours AS jsonb), :digest)
    ON CONFLICT (subject) DO UPDATE SET
        locale = excluded.locale,
        channels = excluded.channels,
        topics = excluded.topics,
        time_zone = excluded.time_zone,
        quiet_hours = excluded.quiet_hours,
        digest = excluded.digest
    """
)
_WITHDRAW = text(
    """
    DELETE FROM deliveries
    WHERE recipient = :subject AND channel = ANY (CAST(:channels AS text[])) AND event = ANY (CAST(:events AS text[]))
      AND status = 'pending' AND listed_in IS NULL AND (locked_until IS NULL OR locked_until <= now())
    """
)
_REDIRECT = text(
    """
    UPDATE deliveries AS d SET channel = :channel, last_error = NULL, next_attempt_at = now()
    WHERE recipient = :subject AND channel IN ('mail', :listed) AND event = ANY (CAST(:events AS text[]))
      AND status = 'pending' AND listed_in IS NULL AND (locked_until IS NULL OR locked_until <= now())
      AND NOT EXISTS (
          SELECT FROM deliveries AS other
          WHERE other.event_id = d.event_id AND other.recipient = d.recipient AND other.channel = :channel
      )
    """
)
_WAKE = text(
    "UPDATE deliveries SET next_attempt_at = now()"
    " WHERE recipient = :subject AND status = 'pending' AND last_error IN ('quiet', 'night')"
    " AND next_attempt_at > now()"
)
_OFFER = text("INSERT INTO news_channels SELECT unnest(CAST(:channels AS text[])) ON CONFLICT DO NOTHING")
_OFFER_NO_MORE = text("DELETE FROM news_channels WHERE channel <> ALL (CAST(:channels AS text[]))")

# the update changes nothing. It only makes sure that a row is returned that another process has added at the same
# moment
_TOKENS = Prepared(
    "unsubscribe_tokens",
    """
    WITH requested AS (
        SELECT subject, topic FROM unnest(CAST(:subjects AS text[]), CAST(:topics AS text[])) AS pair (subject, topic)
    ), made AS (
        INSERT INTO unsubscribe_tokens (subject, topic)
        SELECT subject, topic FROM requested
        WHERE NOT EXISTS (
            SELECT FROM unsubscribe_tokens AS t WHERE t.subject = requested.subject AND t.topic = requested.topic
        )
        ORDER BY subject, topic
        ON CONFLICT (subject, topic) DO UPDATE SET topic = excluded.topic
        RETURNING subject, topic, token
    )
    SELECT subject, topic, CAST(token AS text) AS token FROM made
    UNION ALL
    SELECT subject, topic, CAST(token AS text) FROM unsubscribe_tokens JOIN requested USING (subject, topic)
    """,
)


def find(session: Session, subject: str) -> Any | None:
    return session.execute(text(_FIND), {"subject": subject}).one_or_none()


def find_to_change(session: Session, subject: str) -> Any | None:
    """Return the same as `find`, and lock the row until the transaction ends, so that it can be changed."""
    return session.execute(text(f"{_FIND} FOR UPDATE"), {"subject": subject}).one_or_none()


def save(session: Session, subject: str, chosen: Mapping[str, Any]) -> None:
    """Save a person's preferences for messages. They replace all earlier ones."""
    quiet_hours = chosen["quiet_hours"]
    as_json = {
        "topics": json.dumps(chosen["topics"]),
        "quiet_hours": None if quiet_hours is None else json.dumps(quiet_hours),
    }
    session.execute(_SAVE, {**chosen, **as_json, "subject": subject})


def withdraw(session: Session, subject: str, channels: Sequence[str], events: Sequence[str]) -> None:
    """Delete notifications that wait to be sent to a person on channels on which they do not want them any more."""
    session.execute(_WITHDRAW, {"subject": subject, "channels": list(channels), "events": list(events)})


def redirect(session: Session, subject: str, channel: str, events: Sequence[str]) -> None:
    """Let notifications that wait to be sent to a person by email go by another channel, which they have chosen
    instead."""
    values = {"subject": subject, "channel": channel, "events": list(events), "listed": LISTED_MAIL}
    session.execute(_REDIRECT, values)


def wake(session: Session, subject: str) -> None:
    """Let the sender check a person's waiting messages again. Call this when the quiet hours or the time zone have
    changed, because messages wait for the end of the quiet hours or of the night."""
    session.execute(_WAKE, {"subject": subject})


def offer(session: Session, channels: Sequence[str]) -> None:
    """Save the channels on which people can get notifications, so that the preferences offer them. The sender calls
    this, because it knows which channels have a provider."""
    session.execute(_OFFER, {"channels": list(channels)})
    session.execute(_OFFER_NO_MORE, {"channels": list(channels)})


def list_offered(session: Session) -> list[str]:
    return list(session.execute(text("SELECT channel FROM news_channels ORDER BY channel")).scalars())


def tokens_of(session: Session, pairs: Collection[tuple[str, str]]) -> dict[tuple[str, str], str]:
    """Return the token for each pair of a person and a topic. A link in mails contains this token, and switches the
    topic off. It stays the same for as long as the account exists."""
    if not pairs:
        return {}
    values = {"subjects": [subject for subject, _ in pairs], "topics": [topic for _, topic in pairs]}
    return {(row.subject, row.topic): row.token for row in _TOKENS.execute(session, values)}


def find_token(session: Session, token: str) -> Any | None:
    """Return the person and the topic to which the token of a link in a mail belongs, or None."""
    query = text("SELECT subject, topic FROM unsubscribe_tokens WHERE token = CAST(:token AS uuid)")
    return session.execute(query, {"token": token}).one_or_none()


def forget(session: Session, subject: str) -> None:
    session.execute(text("DELETE FROM unsubscribe_tokens WHERE subject = :subject"), {"subject": subject})
