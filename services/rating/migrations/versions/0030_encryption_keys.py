"""Add the feature gate, the record of keys, and the record of tables whose dead rows still have plaintext."""

from alembic import op

revision = "0030"
down_revision = "0029"


def upgrade() -> None:
    op.execute("""
        CREATE TABLE finished_releases (version text PRIMARY KEY, finished_at timestamptz NOT NULL DEFAULT now());
        CREATE TABLE first_release (version text PRIMARY KEY);
        CREATE TABLE encryption_keys (
            kind text NOT NULL,
            id text NOT NULL,
            used_since timestamptz,
            claimed_at timestamptz,
            verified_at timestamptz,
            lost_at timestamptz,
            files_left bigint,
            is_verified_for_texts boolean NOT NULL DEFAULT false,
            encrypts_texts boolean NOT NULL DEFAULT false,
            PRIMARY KEY (kind, id)
        );
        CREATE TABLE converted_tables (name text PRIMARY KEY, filenode bigint NOT NULL, rewritten_at timestamptz)
    """)
