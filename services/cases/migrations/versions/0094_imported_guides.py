"""Add the imported guides of items that were edited."""

from alembic import op

revision = "0094"
down_revision = "0093"


def upgrade() -> None:
    op.execute("CREATE TABLE imported_guides (code text PRIMARY KEY, newest json NOT NULL, seen json NOT NULL)")
