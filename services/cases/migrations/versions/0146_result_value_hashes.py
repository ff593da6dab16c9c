"""Add a blind index of results' values, so that an approval need not decrypt a holder's thousands of licences."""

from alembic import op

from chassis.tables import build_index

revision = "0146"
down_revision = "0145"


def upgrade() -> None:
    op.execute(
        """
        ALTER TABLE results ADD COLUMN IF NOT EXISTS shape text COLLATE "C" NOT NULL DEFAULT '',
            ADD COLUMN IF NOT EXISTS value_hashes text[]
        """
    )
    with op.get_context().autocommit_block():
        build_index(op, "results_shapes", "results (holder, shape, id)")
        build_index(
            op,
            "results_values",
            "results USING gin (value_hashes) WITH (fastupdate = off) WHERE value_hashes IS NOT NULL",
        )
