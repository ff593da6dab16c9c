"""Queue the messages that people have never got and still need: requests that they can still answer, and news that was
left out of their digests."""

from alembic import op

revision = "0027"
down_revision = "0026"

# of each case only the last request, and only if no message about it can still arrive. People who want requests in the
# inbox alone are left out: they have chosen no other channel, and no message to them has failed
ASK_AGAIN = """
    INSERT INTO deliveries (id, event_id, event, recipient, channel, number, item)
    SELECT gen_random_uuid(), event_id, event, recipient, next.channel, number, item
    FROM (
        SELECT DISTINCT ON (recipient, number) * FROM messages
        WHERE answer_by >= current_date AND number IS NOT NULL ORDER BY recipient, number, at DESC
    ) AS asked
    LEFT JOIN preferences ON subject = recipient
    CROSS JOIN LATERAL (
        SELECT count(*) > 0 AS is_any, COALESCE(bool_or(status <> 'failed' OR last_error = 'expired'), false) AS is_told
        FROM deliveries AS d
        WHERE d.event_id = asked.event_id AND d.recipient = asked.recipient AND d.channel NOT IN ('push', 'wechat')
    ) AS so_far
    CROSS JOIN LATERAL (
        SELECT channel FROM unnest(ARRAY['mail', 'sms', 'letter']) WITH ORDINALITY AS way (channel, place)
        WHERE (channel = 'mail' OR channel IN (SELECT channel FROM news_channels)) AND NOT EXISTS (
            SELECT FROM deliveries AS d
            WHERE d.event_id = asked.event_id AND d.recipient = asked.recipient AND d.channel = way.channel
        )
        ORDER BY place LIMIT 1
    ) AS next
    WHERE NOT is_told AND (is_any OR topics -> 'action' ?| ARRAY['sms', 'letter'])
    ON CONFLICT DO NOTHING
"""

# the digest could not be delivered
LIST_AGAIN = """
    UPDATE deliveries AS listed SET status = 'pending', listed_in = NULL, last_error = 'digest', attempts = 0,
        next_attempt_at = now() + interval '1 day'
    FROM deliveries AS digest
    WHERE listed.listed_in = digest.event_id AND listed.channel = 'listed-mail' AND digest.channel = 'digest-mail'
        AND digest.status = 'failed' AND digest.last_error <> 'expired'
        AND listed.created_at > now() - interval '7 days'
"""

# the account was joined with another one, and no digest was planned there
FORGET_OLD = """
    UPDATE deliveries AS listed SET status = 'failed', last_error = 'expired'
    WHERE channel = 'listed-mail' AND status = 'pending' AND listed_in IS NULL
        AND created_at < now() - interval '14 days'
        AND NOT EXISTS (SELECT FROM schedule WHERE name = 'digest' AND key = listed.recipient)
"""
PLAN_DIGESTS = """
    INSERT INTO schedule (name, key, due_at, next_at, data)
    SELECT 'digest', recipient, due, due, '{}'
    FROM (
        SELECT DISTINCT recipient, COALESCE(time_zone, 'Asia/Shanghai') AS zone
        FROM deliveries LEFT JOIN preferences ON subject = recipient
        WHERE channel = 'listed-mail' AND status = 'pending' AND listed_in IS NULL
    ) AS waiting
    CROSS JOIN LATERAL (
        SELECT (date_trunc('day', now() AT TIME ZONE zone) + interval '32 hours') AT TIME ZONE zone AS due
    ) AS morning
    ON CONFLICT DO NOTHING
"""

STATEMENTS = (ASK_AGAIN, LIST_AGAIN, FORGET_OLD, PLAN_DIGESTS)


def upgrade() -> None:
    for statement in STATEMENTS:
        op.execute(statement)
