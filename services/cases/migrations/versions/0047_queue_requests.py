"""Show owners of subscriptions how many dead letters they have, and let them ask the relay to requeue or delete
these."""

from alembic import op

revision = "0047"
down_revision = "0046"


def upgrade() -> None:
    op.execute("ALTER TABLE subscriptions ADD COLUMN dead bigint NOT NULL DEFAULT 0, ADD COLUMN dead_since timestamptz")
    # `events` are the ids of the dead letters, or null for all; `body` is an event to be sent
    op.execute(
        """
        CREATE TABLE queue_requests (
            id uuid PRIMARY KEY DEFAULT gen_random_uuid(),
            queue text NOT NULL,
            action text NOT NULL CHECK (action IN ('retry', 'drop', 'send')),
            events text[],
            body text CHECK ((action = 'send') = (body IS NOT NULL)),
            requested_at timestamptz NOT NULL DEFAULT now(),
            finished_at timestamptz,
            done bigint NOT NULL DEFAULT 0
        )
        """
    )
    op.execute("CREATE INDEX queue_requests_open ON queue_requests (requested_at) WHERE finished_at IS NULL")
