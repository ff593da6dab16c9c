"""Mark the messages that dispute a fetched document, which are never merged."""

from alembic import op

revision = "0033"
down_revision = "0032"


def upgrade() -> None:
    op.execute("ALTER TABLE messages ADD COLUMN is_objection boolean NOT NULL DEFAULT false")
