"""Let operators ask the relay to list dead letters."""

from alembic import op

from chassis.tables import create_dead_letter_listings

revision = "0125"
down_revision = "0124"


def upgrade() -> None:
    create_dead_letter_listings(op)
