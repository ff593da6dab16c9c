"""Add the gate for encrypting free text, and the record of tables whose dead rows still have plaintext."""

from alembic import op

revision = "0155"
down_revision = "0154"


def upgrade() -> None:
    op.execute("""
        ALTER TABLE encryption_keys
            ADD is_verified_for_texts boolean NOT NULL DEFAULT false,
            ADD encrypts_texts boolean NOT NULL DEFAULT false;
        CREATE TABLE converted_tables (name text PRIMARY KEY, filenode bigint NOT NULL, rewritten_at timestamptz)
    """)
