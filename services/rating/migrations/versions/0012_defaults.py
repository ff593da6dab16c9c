"""Add a count of closed cases that nobody has rated. Some regions count them as "fairly satisfied"."""

from alembic import op

revision = "0012"
down_revision = "0011"


def upgrade() -> None:
    op.execute("ALTER TABLE ratings ADD COLUMN by_default_at timestamptz")
    op.execute("ALTER TABLE figures ADD COLUMN by_default bigint NOT NULL DEFAULT 0")
