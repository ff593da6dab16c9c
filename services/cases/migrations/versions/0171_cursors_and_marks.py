"""Clean up after replicas of older releases: 0.7 moved a cursor without its id, and 0.3 left outdated marks."""

from alembic import op

from chassis.tables import delete_outdated_dead_letters, drop_event_sequence

revision = "0171"
down_revision = "0170"


def upgrade() -> None:
    drop_event_sequence(op)
    delete_outdated_dead_letters(op)
