"""Mark the messages about a record, which their writer reads only in a session that may read records."""

from alembic import op

revision = "0035"
down_revision = "0034"


def upgrade() -> None:
    op.execute("ALTER TABLE messages ADD COLUMN is_restricted boolean NOT NULL DEFAULT false")
