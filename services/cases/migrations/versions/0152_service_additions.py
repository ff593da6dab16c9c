"""Add what departments add to their imported services. The column is `json`, which keeps the order of questions."""

from alembic import op

revision = "0152"
down_revision = "0151"


def upgrade() -> None:
    op.execute("CREATE TABLE service_additions (item text PRIMARY KEY, additions json NOT NULL)")
