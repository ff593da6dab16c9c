"""Add where the prefilled answers of a case are from."""

from alembic import op

revision = "0132"
down_revision = "0131"


def upgrade() -> None:
    op.execute("ALTER TABLE cases ADD COLUMN origins jsonb")
