"""Adds the table of postal addresses, to which letters are sent."""

from alembic import op

revision = "0033"
down_revision = "0032"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE postal_addresses (
            subject text PRIMARY KEY REFERENCES accounts,
            sealed bytea NOT NULL,
            changed_at timestamptz NOT NULL
        )
        """
    )
