"""Constants and SQL statements for deliveries: status, advisory locks, and fallback to another channel. The sender,
delivery receipts and bounce handling all use them."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Final, NamedTuple

from sqlalchemy import text

from chassis.db.database import Session
from services.notify.domain import BY_HAND, EXTRA_CHANNELS, FALLBACKS, MAIL
from services.notify.kinds.table import KINDS, URGENT_LETTERS, events_of
from services.notify.kinds.topics import DIGEST, PROGRESS

PENDING, SENT, FAILED = "pending", "sent", "failed"

NOTIFICATION = ""
"""The kind of deliveries about events, such as notifications about a case. Other kinds are one-time codes and security
notices."""

OF_ACCOUNTS = (NOTIFICATION, DIGEST)
"""The kinds of deliveries whose recipient is an account. For one-time codes and security notices, the column
`recipient` has the id of the code or notice instead."""


class DeliveryType(NamedTuple):
    """How a message is sent: its kind and its channel. In the database, both are one string: `code-sms` for a code by
    SMS, or only `mail` for a notification by email."""

    kind: str
    channel: str

    @classmethod
    def of(cls, stored_value: str) -> DeliveryType:
        kind, _, channel = stored_value.rpartition("-")
        return cls(kind, channel)

    @property
    def stored_value(self) -> str:
        return f"{self.kind}-{self.channel}" if self.kind else self.channel


TEXT_SECONDS: Final = 300
"""How often we check whether a refused text was corrected, in seconds. Only notifications that cannot be sent on
another channel wait for this."""

TEXT_REFUSED: Final = "text"
"""The first word of `last_error` for a message whose text a provider has refused."""

LONG_OUTAGE: Final = "away too-long"
"""The `last_error` of a message that has left its channel, because no provider has worked there for a day."""


_LOCKS = 7_251_011
"""The first of the two numbers that name an advisory lock on failed notifications. It only has to differ from that of
other such locks in notify's database."""

_LOCK_OF = "hashtext(CAST(event_id AS text) || recipient) & 255"

TRY_LOCK: Final = f"pg_try_advisory_xact_lock({_LOCKS}, {_LOCK_OF})"
"""An SQL condition that does the same for a delivery as `lock_notifications`, but does not wait: it is false while
another transaction settles this notification."""

# two transactions must not both think that the other one's message may still arrive: then nobody would send the
# notification on the next channel. Many events share a lock, because the server has room for some thousand locks only,
# and a mail server may refuse everything at once
_LOCK = text(
    f"""
    SELECT pg_advisory_xact_lock({_LOCKS}, key) FROM (
        SELECT DISTINCT {_LOCK_OF} AS key FROM (
            SELECT event_id, recipient FROM deliveries WHERE id = ANY (CAST(:ids AS uuid[]))
            UNION ALL SELECT event_id, recipient FROM deliveries WHERE listed_in = ANY (CAST(:ids AS uuid[]))
        ) AS told ORDER BY key
    ) AS keys
    """  # noqa: S608 - no value is in it
)

# adds a delivery on the next channel that this event has not used yet. The message has not arrived before, so nobody
# gets it twice. Extra channels do not count as used, because a notice disappears with one touch and may never be seen.
# A delivery that failed on an extra channel is not replaced, because it only came in addition to the chosen channels.
# Several events of one case keep their order. In place of a digest, its notifications are sent: of the progress of one
# case only the newest, because a digest may list a whole week. A company gets one letter for all members. If that
# fails, it has failed for each of them. Agents get no letters
_FALL_BACK = text(
    """
    WITH failed AS (
        SELECT * FROM deliveries WHERE id = ANY (CAST(:ids AS uuid[])) AND event <> :digest
        UNION ALL
        SELECT * FROM deliveries AS listed WHERE listed_in = ANY (CAST(:ids AS uuid[])) AND NOT (
            event = ANY (CAST(:passing AS text[])) AND EXISTS (
                SELECT FROM deliveries AS newer
                WHERE newer.listed_in = listed.listed_in AND newer.number = listed.number
                  AND newer.event = ANY (CAST(:passing AS text[]))
                  AND (newer.created_at, newer.id) > (listed.created_at, listed.id)
            )
        )
    ), given_up AS (
        SELECT id, event_id, event, reader.recipient, reader.on_behalf_of, channel, status, number, item, department,
            ticket, traceparent, correlation_id, created_at
        FROM failed CROSS JOIN LATERAL (
            SELECT m.recipient, m.on_behalf_of FROM messages AS m
            JOIN company_members AS member ON member.company = m.on_behalf_of AND member.account = m.recipient
            WHERE m.event_id = failed.event_id AND m.on_behalf_of = failed.recipient
            UNION ALL SELECT failed.recipient, failed.on_behalf_of
            WHERE failed.recipient IS DISTINCT FROM failed.on_behalf_of
        ) AS reader
    )
    INSERT INTO deliveries (
        id, event_id, event, recipient, on_behalf_of, channel, number, item, department, ticket, traceparent,
        correlation_id, created_at
    )
    SELECT gen_random_uuid(), event_id, event,
        CASE WHEN next.channel = ANY (CAST(:by_hand AS text[])) AND on_behalf_of <> '' THEN on_behalf_of
            ELSE recipient END,
        on_behalf_of, next.channel, number, item, department, ticket, traceparent, correlation_id,
        now() + row_number() OVER (ORDER BY created_at, id) * interval '1 microsecond'
    FROM given_up
    CROSS JOIN LATERAL (
        SELECT channel FROM unnest(CAST(:channels AS text[])) WITH ORDINALITY AS way (channel, place)
        WHERE (channel = :mail OR channel IN (SELECT channel FROM news_channels))
          AND channel <> ALL (CAST(:away AS text[]))
          AND (channel <> ALL (CAST(:by_hand AS text[])) OR event = ANY (CAST(:urgent AS text[])))
          AND (
            channel <> ALL (CAST(:by_hand AS text[]))
            OR coalesce(given_up.on_behalf_of, '') = '' OR starts_with(given_up.on_behalf_of, 'company:')
          )
          AND NOT EXISTS (
            SELECT FROM deliveries AS tried
            WHERE tried.event_id = given_up.event_id AND tried.recipient = given_up.recipient
              AND (tried.channel IN (way.channel, 'listed-' || way.channel) OR tried.status <> 'failed')
              AND tried.channel <> ALL (CAST(:extra AS text[]))
        )
        ORDER BY place LIMIT 1
    ) AS next
    WHERE given_up.status = 'failed' AND given_up.channel <> ALL (CAST(:extra AS text[]))
    ON CONFLICT DO NOTHING
    """
)

_SETTLE_LISTED = text(
    """
    UPDATE deliveries AS listed
    SET status = digest.status, last_error = digest.last_error, attempts = digest.attempts, sent_at = digest.sent_at,
        provider = digest.provider
    FROM deliveries AS digest
    WHERE listed.listed_in = digest.event_id AND digest.id = ANY (CAST(:ids AS uuid[])) AND digest.status <> 'pending'
    """
)


# extra channels come in addition to the chosen ones, so a message there does not replace another one, and does not wait
# here itself
_WAIT = text(
    """
    UPDATE deliveries AS d
    SET status = 'pending', attempts = 0,
        next_attempt_at = now() + make_interval(secs => CASE WHEN d.last_error = :outage THEN 0 ELSE :wait END)
    FROM deliveries AS given_up
    WHERE given_up.id = ANY (CAST(:ids AS uuid[]))
      AND d.event_id = given_up.event_id AND d.recipient = given_up.recipient
      AND d.event <> :digest AND d.status = 'failed' AND (d.last_error LIKE 'text %' OR d.last_error = :outage)
      AND d.channel <> ALL (CAST(:extra AS text[]))
      AND NOT EXISTS (
          SELECT FROM deliveries AS other
          WHERE other.event_id = d.event_id AND other.recipient = d.recipient
            AND other.status <> 'failed' AND other.channel <> ALL (CAST(:extra AS text[]))
      )
    """
)


def settle_listed(session: Session, digests: Sequence[str]) -> None:
    """Give all notifications that these digests have listed the same outcome as the digest itself: sent or failed."""
    if digests:
        session.execute(_SETTLE_LISTED, {"ids": list(digests)})


def lock_notifications(session: Session, failing: Sequence[str]) -> None:
    """Lock the notifications of these deliveries until the transaction ends. Call this before anything else, if
    deliveries are marked as failed and `fall_back` is called for them."""
    session.execute(_LOCK, {"ids": list(failing)})


def fall_back(session: Session, failed: Sequence[str], unavailable: Collection[str] = ()) -> None:
    """Channel fallback: send notifications that could not be delivered on the next channel that has a provider and is
    not in `unavailable`. If there is none left, a notification waits where it may still arrive: until a refused text is
    corrected, or until an outage is over.

    A letter is sent without having been chosen only if the person must do something.
    """
    traits = {"by_hand": list(BY_HAND), "urgent": URGENT_LETTERS, "extra": list(EXTRA_CHANNELS), "mail": MAIL}
    listed = {"digest": DIGEST, "passing": events_of([PROGRESS])}
    which = {"ids": list(failed), "channels": list(FALLBACKS), "away": list(unavailable)}
    session.execute(_FALL_BACK, traits | listed | which)
    _wait_for_repair(session, failed)


def _wait_for_repair(session: Session, failed: Sequence[str]) -> None:
    """Requeue notifications whose text was refused or whose provider was down, unless they go on another channel.
    `failed` has the ids of their deliveries."""
    values = {"ids": list(failed), "wait": TEXT_SECONDS, "extra": list(EXTRA_CHANNELS), "digest": DIGEST}
    session.execute(_WAIT, values | {"outage": LONG_OUTAGE})


def is_superseded(delivery: str) -> str:
    """Return an SQL condition that is true if a later notification has superseded that of a delivery.
    `delivery` is the name of its row in the statement.

    The condition is a scalar subquery, because for an `EXISTS` PostgreSQL would read all messages, and keep them in a
    hash table.
    """
    pairs = ", ".join(f"('{kind.name}', '{by}')" for kind in KINDS.values() for by in kind.superseded_by)
    return f"""
    coalesce((
        SELECT true FROM messages AS told
        JOIN messages AS later ON later.recipient = told.recipient AND later.number = told.number AND later.at > told.at
        JOIN (VALUES {pairs}) AS ended (event, ended_by) ON ended.event = told.event AND ended.ended_by = later.event
        WHERE told.event_id = {delivery}.event_id AND told.recipient = {delivery}.recipient
        LIMIT 1
    ), false)
    """  # noqa: S608 - no value of a user is in it


def has_left_digest(listed: str) -> str:
    """Return an SQL condition that is true if a notification that a digest lists has gone on another channel, or will.
    So has progress of a case whose later progress has (`fall_back`). `listed` is the name of its row in the
    statement."""
    passing, extra = (", ".join(f"'{word}'" for word in words) for words in (events_of([PROGRESS]), EXTRA_CHANNELS))
    return f"""
    EXISTS (
        SELECT FROM deliveries AS same JOIN deliveries AS other USING (event_id, recipient)
        WHERE same.listed_in = {listed}.listed_in AND other.listed_in IS NULL
          AND other.status <> 'failed' AND other.channel NOT IN ({extra})
          AND (
              same.id = {listed}.id OR same.number = {listed}.number AND same.created_at >= {listed}.created_at
              AND same.event IN ({passing}) AND {listed}.event IN ({passing})
          )
    )
    """
