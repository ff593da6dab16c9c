"""Let a department's program serve the region of one hall."""

from alembic import op

revision = "0048"
down_revision = "0047"


def upgrade() -> None:
    op.execute("ALTER TABLE clients ADD COLUMN hall text")
