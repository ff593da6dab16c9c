"""Save which messages are about something that somebody else has done for the recipient."""

from alembic import op

revision = "0028"
down_revision = "0027"


def upgrade() -> None:
    op.execute("ALTER TABLE messages ADD COLUMN is_helped boolean NOT NULL DEFAULT false")
