"""Adds the table of endpoints, the browsers and chats in which a person gets notices, besides email and phone."""

from alembic import op

revision = "0032"
down_revision = "0031"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE endpoints (
            id text PRIMARY KEY,
            subject text NOT NULL REFERENCES accounts,
            channel text NOT NULL,
            sealed bytea NOT NULL,
            address_hash text NOT NULL,
            sid text NOT NULL,
            browser text,
            added_at timestamptz NOT NULL
        )
        """
    )
    op.execute("CREATE UNIQUE INDEX endpoints_address ON endpoints (channel, address_hash)")
    for column in ("subject", "sid"):
        op.execute(f"CREATE INDEX ix_endpoints_{column} ON endpoints ({column})")
