"""Mark the encounters and pending ratings of cases that other sites have reported."""

from alembic import op

revision = "0045"
down_revision = "0044"


def upgrade() -> None:
    op.execute("ALTER TABLE encounters ADD COLUMN is_external boolean NOT NULL DEFAULT false")
    op.execute("ALTER TABLE waiting_ratings ADD COLUMN is_external boolean NOT NULL DEFAULT false")
    # the planner's statistics would outlive the rows, which must leave no trace
    op.execute("ALTER TABLE waiting_ratings ALTER COLUMN is_external SET STATISTICS 0")
