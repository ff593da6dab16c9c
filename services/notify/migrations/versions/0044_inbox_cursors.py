"""Clean up after replicas of release 0.7, which moved a cursor without its id."""

from alembic import op

from chassis.tables import drop_event_sequence

revision = "0044"
down_revision = "0043"


def upgrade() -> None:
    drop_event_sequence(op)
