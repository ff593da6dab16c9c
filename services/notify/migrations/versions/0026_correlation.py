"""Add a column for the id of the request that caused a message."""

from alembic import op

revision = "0026"
down_revision = "0025"


def upgrade() -> None:
    op.execute("ALTER TABLE deliveries ADD COLUMN correlation_id text")
