"""Add a column for the trace in which a delivery was created, so that sending it continues that trace."""

from alembic import op

revision = "0037"
down_revision = "0036"


def upgrade() -> None:
    op.execute("ALTER TABLE deliveries ADD COLUMN traceparent text")
