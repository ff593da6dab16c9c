"""Record who has made a booking, how to reach a caller, and what has changed since."""

from alembic import op

revision = "0119"
down_revision = "0118"


def upgrade() -> None:
    op.execute(
        """
        ALTER TABLE tickets ADD COLUMN agent text, ADD COLUMN caller bytea, ADD COLUMN conflict text,
            ADD COLUMN needs_call boolean NOT NULL DEFAULT false, ADD COLUMN moves integer NOT NULL DEFAULT 0;
        CREATE INDEX tickets_of_agent ON tickets (agent) WHERE agent IS NOT NULL
        """
    )
