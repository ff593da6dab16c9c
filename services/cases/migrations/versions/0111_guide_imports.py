"""Add the imports of service lists that operators have uploaded."""

from alembic import op

revision = "0111"
down_revision = "0110"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE guide_imports (
            id uuid PRIMARY KEY,
            created_by text NOT NULL,
            created_at timestamptz NOT NULL DEFAULT now(),
            options jsonb NOT NULL,
            content bytea NOT NULL,
            status text NOT NULL,
            done integer NOT NULL DEFAULT 0,
            total integer NOT NULL DEFAULT 0,
            heartbeat_at timestamptz NOT NULL DEFAULT now(),
            report jsonb,
            differences json[]
        )
        """
    )
