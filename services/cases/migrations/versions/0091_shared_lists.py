"""Add the city's own lists, from which forms choose."""

from alembic import op

revision = "0091"
down_revision = "0090"


def upgrade() -> None:
    op.execute("CREATE TABLE shared_lists (code text PRIMARY KEY, entries jsonb NOT NULL)")
