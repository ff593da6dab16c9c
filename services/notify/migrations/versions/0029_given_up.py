"""Add an index to count the messages that were given up lately."""

from alembic import op

from chassis.tables import build_index

revision = "0029"
down_revision = "0028"


def upgrade() -> None:
    with op.get_context().autocommit_block():
        build_index(op, "deliveries_given_up", "deliveries (next_attempt_at) WHERE status = 'failed'")
