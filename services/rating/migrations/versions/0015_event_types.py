"""Save since when events of each type can exist. A new relay, the process that sends events, then also sends those from
before it was started."""

from alembic import op

from chassis.tables import create_event_types

revision = "0015"
down_revision = "0014"


def upgrade() -> None:
    create_event_types(op)
