"""Drop the tables in which releases up to 0.6 counted their statistics.

Migration 0133 has copied the months that cannot be counted again.
"""

from alembic import op

revision = "0137"
down_revision = "0136"


def upgrade() -> None:
    # each statement commits, so that the history of cases is locked only for a moment
    with op.get_context().autocommit_block():
        op.execute("DROP FUNCTION IF EXISTS note_reopening CASCADE")
        op.execute("DROP TABLE IF EXISTS event_figures, decision_figures, figures_counted, reopenings")
