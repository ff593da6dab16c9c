"""Add the encrypted record of whom a case is for."""

from alembic import op

revision = "0138"
down_revision = "0137"


def upgrade() -> None:
    op.execute("ALTER TABLE cases ADD COLUMN for_whom bytea")
