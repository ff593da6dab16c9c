"""Add the record of the keys that encrypt forms and files, and of the release that has created the database."""

from alembic import op

revision = "0140"
down_revision = "0139"


def upgrade() -> None:
    op.execute("""
        CREATE TABLE encryption_keys (
            kind text NOT NULL,
            id text NOT NULL,
            used_since timestamptz,
            claimed_at timestamptz,
            verified_at timestamptz,
            lost_at timestamptz,
            files_left bigint,
            PRIMARY KEY (kind, id)
        );
        CREATE TABLE first_release (version text PRIMARY KEY)
    """)
