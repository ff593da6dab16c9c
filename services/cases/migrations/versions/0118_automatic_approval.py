"""Save whether a case was approved automatically or why not, and for which services a supervisor has stopped that."""

from alembic import op

from chassis.tables import build_index

revision = "0118"
down_revision = "0117"


def upgrade() -> None:
    op.execute(
        "ALTER TABLE cases ADD COLUMN IF NOT EXISTS is_automatic boolean NOT NULL DEFAULT false,"
        " ADD COLUMN IF NOT EXISTS referral_reasons text"
    )
    op.execute("CREATE TABLE IF NOT EXISTS automatic_stops (item text PRIMARY KEY)")
    with op.get_context().autocommit_block():
        build_index(op, "cases_automatic", "cases (department, number) WHERE is_automatic")
