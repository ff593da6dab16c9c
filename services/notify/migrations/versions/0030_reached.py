"""Save whether a request has reached its applicant, and send what an outage of a day has made us give up."""

from alembic import op

from chassis.tables import build_index

revision = "0030"
down_revision = "0029"

# the sender drops what is no longer true
SEND_AGAIN = """
    UPDATE deliveries AS lost SET status = 'pending', attempts = 0, next_attempt_at = now()
    WHERE status = 'failed' AND last_error = 'away too-long' AND next_attempt_at > now() - interval '14 days'
      AND NOT EXISTS (
          SELECT FROM deliveries AS other
          WHERE other.event_id = lost.event_id AND other.recipient = lost.recipient
            AND other.status <> 'failed' AND other.channel NOT IN ('push', 'wechat')
      )
"""


def upgrade() -> None:
    op.execute("ALTER TABLE messages ADD COLUMN IF NOT EXISTS reach text")
    with op.get_context().autocommit_block():
        op.execute(SEND_AGAIN)
        build_index(op, "messages_asking", "messages (answer_by) WHERE answer_by IS NOT NULL")
