"""Add the long work that staff have begun on a page, and that a gateway does in the background."""

from alembic import op

revision = "0194"
down_revision = "0193"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE page_jobs (
            id uuid PRIMARY KEY,
            started_by text NOT NULL,
            rights text NOT NULL,
            place text NOT NULL,
            sealed text NOT NULL,
            status text NOT NULL DEFAULT 'running',
            stage text NOT NULL,
            done integer NOT NULL,
            total integer NOT NULL,
            started_at timestamptz NOT NULL,
            heartbeat_at timestamptz NOT NULL,
            discard_at timestamptz NOT NULL
        )
        """
    )
