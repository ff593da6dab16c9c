"""Let a question to a register ask for a list of documents."""

from alembic import op

revision = "0164"
down_revision = "0163"


def upgrade() -> None:
    op.execute("ALTER TABLE registry_questions ADD COLUMN accepts_list boolean NOT NULL DEFAULT false")
