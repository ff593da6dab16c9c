"""Save for each type of event since when it exists, so that a new relay also sends the events from before it
started."""

from alembic import op

from chassis.tables import create_event_types

revision = "0044"
down_revision = "0043"


def upgrade() -> None:
    create_event_types(op)
