"""Count the messages that a provider has got today, so that notifications leave a part of its daily limit for codes."""

from alembic import op

revision = "0038"
down_revision = "0037"


def upgrade() -> None:
    op.execute("ALTER TABLE providers ADD COLUMN counted_on date, ADD COLUMN day_count integer NOT NULL DEFAULT 0")
