"""Drop the triggers that have completed the writes of replicas before release 0.5."""

from alembic import op

revision = "0024"
down_revision = "0023"


def upgrade() -> None:
    # each statement commits, because locking two busy tables at once could deadlock with a rating
    with op.get_context().autocommit_block():
        op.execute("DROP FUNCTION IF EXISTS count_rating CASCADE")
        op.execute("DROP FUNCTION IF EXISTS name_asker CASCADE")
