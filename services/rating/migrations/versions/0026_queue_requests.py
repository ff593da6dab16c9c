"""Let operators ask the relay to list dead letters, and to send them again."""

from alembic import op

from chassis.tables import create_dead_letter_listings, create_queue_requests

revision = "0026"
down_revision = "0025"


def upgrade() -> None:
    create_queue_requests(op)
    create_dead_letter_listings(op)
