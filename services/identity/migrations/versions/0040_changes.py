"""Adds a table that records what operators and upgrades have changed. `onehall changes` shows it."""

from alembic import op

from chassis.tables import create_changes

revision = "0040"
down_revision = "0039"


def upgrade() -> None:
    create_changes(op)
