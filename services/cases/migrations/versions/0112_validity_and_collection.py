"""Add the first day of a result, and whether a case has something to collect."""

from alembic import op

revision = "0112"
down_revision = "0111"


def upgrade() -> None:
    op.execute("ALTER TABLE cases ADD COLUMN collection text")
    # the period that was applied for may be over when it is approved
    op.execute("ALTER TABLE results ADD COLUMN valid_from date, DROP CONSTRAINT results_check")
