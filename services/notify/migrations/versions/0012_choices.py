"""Add columns and tables for new preferences: people choose by topic, have quiet hours and digests, and switch a topic
off with the link in a mail."""

from alembic import op
from sqlalchemy import text

from chassis.tables import build_index, create_schedule

revision = "0012"
down_revision = "0011"


def upgrade() -> None:
    # if this migration was interrupted while it built the index, everything else is already there
    if not op.get_bind().scalar(text("SELECT to_regclass('unsubscribe_tokens') IS NOT NULL")):
        _add_columns_and_tables()
    with op.get_context().autocommit_block():
        build_index(op, "deliveries_listed", "deliveries (listed_in) WHERE listed_in IS NOT NULL")


def _add_columns_and_tables() -> None:
    create_schedule(op)
    # a person who has only switched off a topic has not chosen a language
    op.execute("ALTER TABLE preferences ALTER COLUMN locale DROP NOT NULL")
    op.execute(
        """
        ALTER TABLE preferences
            ADD COLUMN topics jsonb NOT NULL DEFAULT '{}',
            ADD COLUMN time_zone text,
            ADD COLUMN quiet_hours jsonb,
            ADD COLUMN digest text CHECK (digest IN ('day', 'week')),
            ADD CHECK (time_zone IS NOT NULL OR quiet_hours IS NULL AND digest IS NULL)
        """
    )
    op.execute("CREATE TABLE news_channels (channel text PRIMARY KEY)")
    op.execute(
        """
        CREATE TABLE unsubscribe_tokens (
            subject text NOT NULL,
            topic text NOT NULL,
            token uuid NOT NULL UNIQUE DEFAULT gen_random_uuid(),
            PRIMARY KEY (subject, topic)
        )
        """
    )
    op.execute("ALTER TABLE deliveries ADD COLUMN listed_in uuid")
