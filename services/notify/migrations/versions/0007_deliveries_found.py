"""Add indexes to find deliveries and messages by their case, and deliveries by their recipient."""

from alembic import op

from chassis.tables import build_index

revision = "0007"
down_revision = "0006"

INDEXES = {
    "deliveries_of_case": "deliveries (number) WHERE number IS NOT NULL",
    "deliveries_of_recipient": "deliveries (recipient)",
    "messages_of_case": "messages (number) WHERE number IS NOT NULL",
}


def upgrade() -> None:
    with op.get_context().autocommit_block():
        for name, definition in INDEXES.items():
            build_index(op, name, definition)
