"""Let a confirmed payment say what it pays only once, and which benefit it shares with other services."""

from alembic import op

revision = "0158"
down_revision = "0157"


def upgrade() -> None:
    op.execute(
        "ALTER TABLE result_links ADD COLUMN once_per text NOT NULL DEFAULT '',"
        " ADD COLUMN benefit text NOT NULL DEFAULT ''"
    )
