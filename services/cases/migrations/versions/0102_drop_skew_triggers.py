"""Drop the triggers and tables that only replicas of releases up to 0.4 have needed.

The trigger on `webhook_deliveries` stays: ratings that 0.4 has routed to a partner may still wait in a queue.
"""

from alembic import op

revision = "0102"
down_revision = "0101"


def upgrade() -> None:
    # each statement commits, because locking two busy tables at once could deadlock with a filing
    with op.get_context().autocommit_block():
        op.execute("DROP FUNCTION IF EXISTS recount_limits CASCADE")
        op.execute("DROP FUNCTION IF EXISTS drop_partner_keys CASCADE")
        # derived from the history, and not read since migration 0041
        op.execute("DROP TABLE IF EXISTS region_figures, region_figures_counted")
