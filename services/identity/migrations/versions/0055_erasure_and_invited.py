"""Add what invitations need to survive a key rotation, and record which closed accounts were announced."""

from alembic import op

from chassis.tables import build_index

revision = "0055"
down_revision = "0054"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE IF NOT EXISTS invited_identifiers (
            id uuid PRIMARY KEY,
            subject text NOT NULL REFERENCES accounts (subject),
            kind text NOT NULL,
            sealed bytea NOT NULL,
            blind_index bytea NOT NULL,
            key_id text NOT NULL,
            expires_at timestamptz NOT NULL
        );
        ALTER TABLE security_notices ADD COLUMN IF NOT EXISTS sealed_code bytea;
        ALTER TABLE accounts ADD COLUMN IF NOT EXISTS erased_at timestamptz
        """
    )
    with op.get_context().autocommit_block():
        waiting = "closed_at IS NOT NULL AND erased_at IS NULL AND joined_to IS NULL"
        build_index(op, "accounts_to_erase", f"accounts (closed_at) WHERE {waiting}")
