"""Drop the triggers that have completed the writes of replicas before release 0.6."""

from alembic import op

revision = "0036"
down_revision = "0035"


def upgrade() -> None:
    # each statement commits, because locking two busy tables at once could deadlock with a notification
    with op.get_context().autocommit_block():
        op.execute("DROP TRIGGER IF EXISTS fill_on_behalf_of ON messages")
        op.execute("DROP TRIGGER IF EXISTS fill_on_behalf_of ON deliveries")
        op.execute("DROP FUNCTION IF EXISTS fill_on_behalf_of")
