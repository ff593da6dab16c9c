"""Add columns for letters. A letter is a delivery that an officer prints and posts."""

from alembic import op

from chassis.tables import build_index

revision = "0016"
down_revision = "0015"


def upgrade() -> None:
    # if this migration was interrupted while it built an index, the columns are already there
    op.execute(
        "ALTER TABLE deliveries ADD COLUMN IF NOT EXISTS halls text[], ADD COLUMN IF NOT EXISTS printed_at timestamptz"
    )
    op.execute("ALTER TABLE deliveries DROP CONSTRAINT deliveries_status_check")
    op.execute(
        "ALTER TABLE deliveries ADD CONSTRAINT deliveries_status_check"
        " CHECK (status IN ('pending', 'printed', 'sent', 'delivered', 'failed')) NOT VALID"
    )
    op.execute("ALTER TABLE deliveries VALIDATE CONSTRAINT deliveries_status_check")
    with op.get_context().autocommit_block():
        build_index(
            op,
            "deliveries_to_post",
            "deliveries (department, created_at) WHERE channel = 'letter' AND status IN ('pending', 'printed')",
        )
