"""Keep the signs of a publisher's lost commits."""

from alembic import op

from chassis.tables import create_inbox_conflicts

revision = "0159"
down_revision = "0158"


def upgrade() -> None:
    create_inbox_conflicts(op)
