"""Keep the signs of a publisher's lost commits."""

from alembic import op

from chassis.tables import create_inbox_conflicts

revision = "0032"
down_revision = "0031"


def upgrade() -> None:
    create_inbox_conflicts(op)
