"""The SQL statements with which the sender claims deliveries with a lease, and saves their outcomes."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from sqlalchemy import text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from services.notify.booking_times import is_outdated
from services.notify.deliveries import is_superseded, settle_listed
from services.notify.domain import SMS
from services.notify.kinds.table import PLEASE_COME, kind_of
from services.notify.kinds.topics import DIGESTS
from services.notify.rendering import CODE
from services.notify.sender.delivery_attempt_types import Claim, Outcome
from services.notify.sender.enrichment import enrich
from services.notify.sender.sms_coalescing import coalesce

# OFFSET 0 hides the status from the planner. After a quiet time its statistics say that nothing is pending, so it would
# read all pending deliveries for each of them
_OF_SAME_CASE = "(SELECT * FROM deliveries WHERE number = d.number OFFSET 0)"

# Deliveries about one case to one person on one channel are sent in order, so a later one waits for an earlier one. It
# does not wait for one that waits for the end of quiet hours, because it may be urgent; for a letter that is to be
# printed, because both are printed together; for one whose text an operator has to correct; or for an invitation to
# rate that is held back, because its event may overtake the decision's. If the earlier one waits for the morning or for
# tomorrow's limit, the later one is claimed, and then waits, too. The limit is for each `DeliveryType`, so that many
# mails do not delay a code
_CLAIM = Prepared(
    "claim",
    f"""
    WITH due AS (
        SELECT found.* FROM unnest(CAST(:words AS text[]), CAST(:places AS int[])) AS way (word, places)
        CROSS JOIN LATERAL (
            SELECT id, recipient,
                split_part(coalesce(last_error, ''), ' ', 1) IN ('interrupted', 'unanswered', 'fault') AS is_unclear
            FROM deliveries AS d
            WHERE status = 'pending' AND channel = way.word AND next_attempt_at <= now() AND locked_until IS NULL
              AND NOT EXISTS (
                  SELECT FROM {_OF_SAME_CASE} AS earlier
                  WHERE earlier.recipient = d.recipient AND earlier.channel = d.channel AND earlier.status = 'pending'
                    AND (
                        split_part(COALESCE(earlier.last_error, ''), ' ', 1)
                            NOT IN ('quiet', 'night', 'printing', 'text')
                            AND earlier.last_error IS DISTINCT FROM 'deferred daily-limit'
                            AND (earlier.event, earlier.last_error)
                                IS DISTINCT FROM ('rating.invited', 'deferred coalescing')
                        OR earlier.next_attempt_at <= now()
                    )
                    AND (earlier.created_at, earlier.id) < (d.created_at, d.id)
              )
            ORDER BY next_attempt_at LIMIT way.places FOR UPDATE SKIP LOCKED
        ) AS found
    )
    UPDATE deliveries AS d
    SET locked_until = now() + make_interval(secs => :lease), attempts = d.attempts + 1
    FROM due LEFT JOIN preferences AS p ON p.subject = due.recipient WHERE d.id = due.id
    RETURNING CAST(d.id AS text) AS id, d.event, d.recipient, d.channel, d.number, d.item, d.attempts, d.created_at,
        d.department, d.text_version, d.locked_until, d.reference, due.is_unclear, d.unanswered, d.on_behalf_of,
        d.correlation_id, d.traceparent, d.ticket,
        (SELECT name FROM company_names WHERE company = d.on_behalf_of) AS company_name,
        p.locale, p.quiet_hours || jsonb_build_object('zone', p.time_zone) AS quiet, p.time_zone AS zone,
        (
            SELECT m.at FROM messages AS m
            WHERE m.event_id = d.event_id AND m.recipient = d.recipient
        ) AS happened_at,
        CASE WHEN d.event = 'reminder.certificate-ending' THEN (
            SELECT max(m.answer_by) FROM messages AS m WHERE m.event_id = d.event_id
        ) END AS answer_by,
        (
            SELECT max(earlier.next_attempt_at) FROM {_OF_SAME_CASE} AS earlier
            WHERE earlier.recipient = d.recipient AND earlier.channel = d.channel
              AND earlier.status = 'pending' AND earlier.last_error = 'night' AND earlier.next_attempt_at > now()
              AND (earlier.created_at, earlier.id) < (d.created_at, d.id)
        ) AS waits_until
    """,  # noqa: S608 - no value is in it
)

_OVER = text(
    f"""
    SELECT CAST(id AS text) FROM deliveries
    WHERE id = ANY (CAST(:ids AS uuid[])) AND ({is_superseded("deliveries")} OR {is_outdated("deliveries")})
    """  # noqa: S608 - no value is in it
)

# a code that waits for its text or for a provider would gain nothing if other messages waited for it
_CODES = text(
    """
    SELECT recipient FROM deliveries
    WHERE status = 'pending' AND channel = 'code-sms' AND created_at > now() - interval '5 minutes'
      AND split_part(coalesce(last_error, 'deferred'), ' ', 1) = 'deferred'
    ORDER BY created_at, id LIMIT 100
    """
)

# Nobody knows whether the process that died has sent the message. So it is sent again, after longer and longer pauses:
# the lease was the first pause, and each further one is ten times as long as the one before. The deliveries of one
# batch get a random order, because a process that dies again sends only the first ones
_RELEASE_EXPIRED_LEASES = text(
    """
    UPDATE deliveries
    SET locked_until = NULL, last_error = 'unanswered died', unanswered = unanswered + 1,
        next_attempt_at = now() + make_interval(secs => random() + :lease * (power(10, least(unanswered, 3)) - 1))
    WHERE id IN (
        SELECT id FROM deliveries
        WHERE status = 'pending' AND channel = ANY (CAST(:words AS text[])) AND next_attempt_at <= now()
          AND locked_until <= now()
        FOR UPDATE SKIP LOCKED
    )
    """
)

# A new process may be a new version in which the bug is fixed
_RETRY_AFTER_ERRORS = text(
    """
    UPDATE deliveries SET next_attempt_at = now()
    WHERE status = 'pending' AND last_error LIKE 'fault %' AND next_attempt_at > now()
    """
)

# After its lease a claim may belong to another replica; then only the outcome "sent" is still right. A message after
# which a provider was down goes to the end of the queue. It may be the cause itself, so another one must try the
# provider after the backoff. A message that has only found the provider in its backoff keeps its place. One that has
# failed keeps the time of its last attempt
_SETTLE = Prepared(
    "settle_deliveries",
    """
    UPDATE deliveries AS d
    SET status = o.status,
        next_attempt_at = COALESCE(
            o.next_attempt_at,
            CASE WHEN o.status = 'failed' OR o.error LIKE 'away %' AND o.error <> 'away resting' THEN now() END,
            d.next_attempt_at
        ),
        attempts = d.attempts - CASE
            WHEN o.status <> 'pending' THEN 0
            WHEN o.next_attempt_at IS NULL THEN 1
            WHEN o.error IN ('quiet', 'night', 'printing', 'deferred code', 'deferred daily-limit') THEN 1
            WHEN o.error = 'deferred coalescing' THEN 1 ELSE 0
        END,
        last_error = o.error,
        unanswered = d.unanswered + CASE WHEN o.error LIKE 'unanswered %' THEN 1 ELSE 0 END,
        locked_until = NULL,
        sent_at = CASE WHEN o.status = 'sent' THEN COALESCE(o.sent_at, now()) END,
        provider = COALESCE(o.provider, d.provider),
        reference = COALESCE(o.reference, d.reference),
        text_version = COALESCE(o.text_version, d.text_version)
    FROM unnest(CAST(CAST(:ids AS text[]) AS uuid[]), CAST(:leases AS timestamptz[]), CAST(:statuses AS text[]),
                CAST(:nexts AS timestamptz[]), CAST(:errors AS text[]), CAST(:providers AS text[]),
                CAST(:references AS text[]), CAST(:versions AS int[]), CAST(:sent AS timestamptz[]))
        AS o (id, lease, status, next_attempt_at, error, provider, reference, text_version, sent_at)
    WHERE d.id = o.id AND d.status = 'pending' AND (d.locked_until = o.lease OR o.status = 'sent')
    """,
)

# A message that is retried counts from its retry, and those behind it do not count, because one full mailbox is no
# outage. They count from their creation only if five recipients of a channel have had more than three attempts. The
# first three never do, because a deferral overwrites the reason for which a message was held all night
_PENDING = text(
    """
    WITH retried AS (
        SELECT channel, recipient, number, attempts FROM deliveries
        WHERE status = 'pending' AND split_part(last_error, ' ', 1) IN ('deferred', 'interrupted')
    ), failing AS (
        SELECT channel FROM retried WHERE attempts > 3 GROUP BY channel HAVING count(DISTINCT recipient) >= 5
    )
    SELECT count(*) AS pending, COALESCE(EXTRACT(epoch FROM now() - min(
        CASE
            WHEN is_put_off THEN next_attempt_at
            WHEN attempts > 3 AND channel IN (SELECT channel FROM failing) THEN created_at
            WHEN split_part(last_error, ' ', 1) IN ('deferred', 'interrupted') THEN least(next_attempt_at, now())
            WHEN ARRAY[channel, recipient, number] IN (
                SELECT ARRAY[channel, recipient, number] FROM retried WHERE number IS NOT NULL
            ) THEN now()
            ELSE created_at
        END
    )), 0) AS oldest_seconds
    FROM deliveries
    CROSS JOIN LATERAL (
        SELECT split_part(COALESCE(last_error, ''), ' ', 1) IN ('quiet', 'night', 'printing', 'text') AS is_put_off
    ) AS why
    WHERE status = 'pending' AND channel NOT LIKE 'listed-%' AND (NOT is_put_off OR next_attempt_at <= now())
    """
)


def claim(session: Session, slots: Mapping[str, int], lease_seconds: int) -> list[Claim]:
    """Claim deliveries that are due, the oldest first. Those that other replicas have claimed are left out.

    `slots` says how many deliveries may be claimed for each kind and channel (`DeliveryType.stored_value`).
    """
    values = {"words": list(slots), "places": list(slots.values()), "lease": lease_seconds}
    found = _CLAIM.execute(session, values).mappings().all()
    passing = [row["id"] for row in found if kind_of(row["event"]).superseded_by or row["event"] in PLEASE_COME]
    over = session.execute(_OVER, {"ids": passing}).scalars().all() if passing else ()
    claims = enrich(session, [Claim(**row, is_over=row["id"] in over) for row in found])
    return sorted(_with_codes_ahead(session, coalesce(session, claims)), key=lambda claimed: claimed.created_at)


def _with_codes_ahead(session: Session, claims: Sequence[Claim]) -> Sequence[Claim]:
    yielding = {claim.id for claim in claims if claim.delivery_type.channel == SMS and claim.delivery_type.kind != CODE}
    codes = session.execute(_CODES).scalars().all() if yielding else ()
    return [replace(claim, codes_ahead=codes) if codes and claim.id in yielding else claim for claim in claims]


def release_expired_leases(session: Session, words: Collection[str], lease_seconds: int) -> None:
    """Release deliveries that were claimed by processes that have died, so that they are tried again."""
    session.execute(_RELEASE_EXPIRED_LEASES, {"words": list(words), "lease": lease_seconds})


def retry_after_errors(session: Session) -> None:
    """Let the messages be tried again at once that could not be sent because of a bug in our code."""
    session.execute(_RETRY_AFTER_ERRORS)


def settle(session: Session, outcomes: Sequence[tuple[Claim, Outcome]]) -> None:
    """Save the outcomes of attempts to send deliveries, with one statement for all."""
    values = {
        "ids": [claim.id for claim, _ in outcomes],
        "leases": [claim.locked_until for claim, _ in outcomes],
        "statuses": [outcome.status for _, outcome in outcomes],
        "nexts": [outcome.next_attempt_at for _, outcome in outcomes],
        "errors": [outcome.error for _, outcome in outcomes],
        "providers": [outcome.provider for _, outcome in outcomes],
        "references": [outcome.reference for _, outcome in outcomes],
        "versions": [outcome.text_version for _, outcome in outcomes],
        "sent": [outcome.sent_at for _, outcome in outcomes],
    }
    _SETTLE.execute_with_next(session, values)
    settle_listed(session, [claim.id for claim, _ in outcomes if claim.event in DIGESTS])


def remove(session: Session, ids: Sequence[str]) -> None:
    """Delete deliveries that their recipients could not get on this channel at all. This is frequent, because most
    people have no browser that takes notices."""
    session.execute(text("DELETE FROM deliveries WHERE id = ANY (CAST(:ids AS uuid[]))"), {"ids": list(ids)})


def count_pending(session: Session) -> tuple[int, float]:
    """Return how many deliveries are waiting to be sent, and the age of the oldest one in seconds.

    Deliveries do not count while they wait for the end of quiet hours or of the night, for printing, or for a corrected
    text.
    """
    row = session.execute(_PENDING).one()
    return int(row.pending), float(row.oldest_seconds)
