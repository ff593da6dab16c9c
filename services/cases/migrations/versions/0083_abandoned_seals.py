"""Add a table of the seals whose withdrawal is repeated, because the seal service may still make them."""

from alembic import op

revision = "0083"
down_revision = "0082"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE abandoned_seals (
            id uuid PRIMARY KEY,
            identifier text,
            reason text NOT NULL,
            withdrawn_at timestamptz NOT NULL,
            next_at timestamptz NOT NULL
        )
        """
    )
    op.execute("CREATE INDEX abandoned_seals_due ON abandoned_seals (next_at)")
