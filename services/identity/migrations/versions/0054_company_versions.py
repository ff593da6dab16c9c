"""Count the versions of each company, by which other services keep the newest copy."""

from alembic import op

revision = "0054"
down_revision = "0053"


def upgrade() -> None:
    op.execute("ALTER TABLE companies ADD COLUMN version integer NOT NULL DEFAULT 0")
