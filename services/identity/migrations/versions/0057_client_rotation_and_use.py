"""Keep a client's previous secret during a rotation, and record when it was last used."""

from alembic import op

revision = "0057"
down_revision = "0056"


def upgrade() -> None:
    op.execute(
        """
        ALTER TABLE clients
            ADD COLUMN previous_secret_hash text,
            ADD COLUMN previous_secret_ends_at timestamptz,
            ADD COLUMN last_used_at timestamptz,
            ADD COLUMN use_recorded_since timestamptz NOT NULL DEFAULT now()
        """
    )
