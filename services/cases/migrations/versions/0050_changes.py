"""Save what operators and upgrades have changed, for `onehall changes`."""

from alembic import op

from chassis.tables import create_changes

revision = "0050"
down_revision = "0049"


def upgrade() -> None:
    create_changes(op)
