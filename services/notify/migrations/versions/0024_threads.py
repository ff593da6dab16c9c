"""Add a column and indexes for the new inbox. It shows messages about the same matter as one thread, counts what is not
read, and shows until when an answer is needed."""

from alembic import op

from chassis.tables import build_index

revision = "0024"
down_revision = "0023"


def upgrade() -> None:
    op.execute("ALTER TABLE messages ADD COLUMN IF NOT EXISTS answer_by date")
    with op.get_context().autocommit_block():
        build_index(op, "messages_of_matter", "messages (recipient, number, at DESC)")
        build_index(op, "messages_unread", "messages (recipient) WHERE read_at IS NULL")
