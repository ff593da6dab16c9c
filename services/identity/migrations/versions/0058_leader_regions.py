"""Add the region whose report a leader reads."""

from alembic import op

revision = "0058"
down_revision = "0057"


def upgrade() -> None:
    op.execute("ALTER TABLE accounts ADD COLUMN region text")
