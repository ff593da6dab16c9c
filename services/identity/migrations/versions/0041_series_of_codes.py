"""Lets people enter any code that was sent to them, if they have asked for several in one browser."""

from alembic import op

from chassis.tables import build_index

revision = "0041"
down_revision = "0040"


def upgrade() -> None:
    # if this migration was interrupted while it built the index, the column already exists
    op.execute("ALTER TABLE one_time_codes ADD COLUMN IF NOT EXISTS series text")
    with op.get_context().autocommit_block():
        build_index(op, "one_time_codes_series", "one_time_codes (series) WHERE series IS NOT NULL")
