"""Keep the time of the last good backup, in one row."""

from alembic import op

revision = "0148"
down_revision = "0147"


def upgrade() -> None:
    op.execute(
        "CREATE TABLE last_backup (id boolean PRIMARY KEY DEFAULT true CHECK (id), taken_at timestamptz NOT NULL)"
    )
