"""Add a table of what operators and upgrades have changed. The command `onehall changes` shows it."""

from alembic import op

from chassis.tables import create_changes

revision = "0017"
down_revision = "0016"


def upgrade() -> None:
    create_changes(op)
