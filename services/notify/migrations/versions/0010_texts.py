"""Add a table for texts of messages that operators have changed, and a column that says which version a delivery has
used."""

from alembic import op

from chassis.tables import build_index

revision = "0010"
down_revision = "0009"


def upgrade() -> None:
    # if this migration was interrupted while it built an index, the table and the column are already there
    op.execute(
        """
        CREATE TABLE IF NOT EXISTS message_texts (
            event text NOT NULL,
            version integer NOT NULL,
            channel text NOT NULL,
            texts jsonb NOT NULL,
            approved jsonb NOT NULL,
            author text NOT NULL,
            saved_at timestamptz NOT NULL DEFAULT now(),
            published_at timestamptz,
            PRIMARY KEY (event, version)
        )
        """
    )
    op.execute("ALTER TABLE deliveries ADD COLUMN IF NOT EXISTS text_version integer")
    with op.get_context().autocommit_block():
        # for deleting old deliveries
        build_index(op, "deliveries_ended", "deliveries (created_at) WHERE status <> 'pending'")
