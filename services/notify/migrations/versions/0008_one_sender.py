"""Add a column that names the provider that took a delivery, and a table by which the processes that send tell each
other which providers work."""

from alembic import op

from chassis.tables import build_index

revision = "0008"
down_revision = "0007"


def upgrade() -> None:
    # if this migration was interrupted while it built an index, the columns and the table are already there
    op.execute("ALTER TABLE deliveries ADD COLUMN IF NOT EXISTS provider text, ADD COLUMN IF NOT EXISTS reference text")
    op.execute(
        """
        CREATE TABLE IF NOT EXISTS providers (
            name text PRIMARY KEY,
            failures integer NOT NULL DEFAULT 0,
            rests_until timestamptz NOT NULL DEFAULT now(),
            spent double precision NOT NULL DEFAULT 0,
            spent_at timestamptz NOT NULL DEFAULT now()
        )
        """
    )
    with op.get_context().autocommit_block():
        build_index(op, "deliveries_waiting", "deliveries (channel, next_attempt_at) WHERE status = 'pending'")
        op.execute("DROP INDEX CONCURRENTLY IF EXISTS deliveries_due")
