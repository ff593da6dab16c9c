"""Add what a notification says of a ticket, and the present time of each booking."""

from alembic import op

revision = "0033"
down_revision = "0032"


def upgrade() -> None:
    op.execute("ALTER TABLE messages ADD COLUMN ticket jsonb")
    op.execute("ALTER TABLE deliveries ADD COLUMN ticket jsonb")
    op.execute(
        "CREATE TABLE bookings (ticket text PRIMARY KEY, starts_at timestamptz, changed_at timestamptz NOT NULL)"
    )
