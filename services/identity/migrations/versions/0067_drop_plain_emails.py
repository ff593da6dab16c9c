"""Drop the column of plain email addresses. Only builds before release 0.1 wrote it, and every release emptied it."""

from alembic import op

revision = "0067"
down_revision = "0066"


def upgrade() -> None:
    op.execute("ALTER TABLE accounts DROP COLUMN email")
