"""Add a table of the dead letters of queues. The relay, which publishes events, sends them again if a queue is lost."""

from alembic import op

from chassis.tables import create_dead_letters

revision = "0021"
down_revision = "0020"


def upgrade() -> None:
    create_dead_letters(op)
