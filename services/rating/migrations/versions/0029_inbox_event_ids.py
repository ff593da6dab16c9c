"""Let the inbox tell a duplicate from another event with the same sequence."""

from alembic import op

from chassis.tables import add_event_to_inbox_cursor

revision = "0029"
down_revision = "0028"


def upgrade() -> None:
    add_event_to_inbox_cursor(op)
