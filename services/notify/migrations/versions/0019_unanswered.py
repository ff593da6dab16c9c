"""Add a column that counts after how many attempts nobody knew whether a message was sent. Such a message is sent again
after longer and longer pauses."""

from alembic import op

revision = "0019"
down_revision = "0018"


def upgrade() -> None:
    op.execute("ALTER TABLE deliveries ADD COLUMN unanswered integer NOT NULL DEFAULT 0")
