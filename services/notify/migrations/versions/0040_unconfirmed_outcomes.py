"""Index the messages about answers and receipts with those about decisions. The new index serves release 0.8, too."""

from alembic import op

from chassis.tables import build_index

revision = "0040"
down_revision = "0039"

EVENTS = "'question.asked', 'case.approved', 'case.refused', 'case.not-accepted'"
DEFINITION = "messages (at) WHERE event IN ({events}) AND reach IS DISTINCT FROM 'reached'"


def upgrade() -> None:
    with op.get_context().autocommit_block():
        build_index(op, "messages_watched", DEFINITION.format(events=f"{EVENTS}, 'case.answered', 'case.acknowledged'"))
        op.execute("DROP INDEX CONCURRENTLY IF EXISTS messages_unconfirmed")
