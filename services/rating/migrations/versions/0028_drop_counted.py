"""Drop the column `ratings.counted`, which releases up to 0.6 have selected."""

from alembic import op

revision = "0028"
down_revision = "0027"


def upgrade() -> None:
    op.execute("ALTER TABLE ratings DROP COLUMN IF EXISTS counted")
