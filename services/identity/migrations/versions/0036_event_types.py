"""Adds a table with the types of events that this service publishes, and the position after which the events of each
type begin. With it, the process that publishes events after an upgrade also sends events of a new type that were saved
before it was started."""

from alembic import op

from chassis.tables import create_event_types

revision = "0036"
down_revision = "0035"


def upgrade() -> None:
    create_event_types(op)
