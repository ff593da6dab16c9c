"""Add the lists of those who are entitled to a service, and their rows."""

from alembic import op

revision = "0121"
down_revision = "0120"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE offer_lists (
            id uuid PRIMARY KEY,
            item text NOT NULL,
            item_version integer NOT NULL,
            title text NOT NULL,
            last_day date NOT NULL,
            status text NOT NULL,
            row_count integer NOT NULL,
            totals jsonb NOT NULL,
            uploaded_by text NOT NULL,
            uploaded_at timestamptz NOT NULL,
            approved_by text,
            approved_at timestamptz,
            cancelled_by text
        )
        """
    )
    op.execute(
        """
        CREATE TABLE offers (
            id uuid PRIMARY KEY,
            list uuid NOT NULL REFERENCES offer_lists ON DELETE CASCADE,
            line integer NOT NULL,
            key_hash text NOT NULL,
            key_id text NOT NULL,
            content bytea NOT NULL,
            account text,
            number text,
            cancelled_by text,
            UNIQUE (list, line),
            UNIQUE (key_hash, list)
        )
        """
    )
    op.execute("CREATE INDEX offers_account ON offers (account) WHERE account IS NOT NULL")
    op.execute("CREATE UNIQUE INDEX offers_number ON offers (number) WHERE number IS NOT NULL")
