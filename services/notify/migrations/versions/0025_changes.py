"""Add a table of what operators and upgrades have changed. The command `onehall changes` shows it."""

from alembic import op

from chassis.tables import create_changes

revision = "0025"
down_revision = "0024"


def upgrade() -> None:
    create_changes(op)
