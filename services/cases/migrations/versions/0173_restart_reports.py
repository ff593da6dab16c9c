"""Count findings, documents and fairness again, unless that has been done since release 0.6.

That release counted inherited work for the department that had handed it over. `cases` counts after its start.
"""

from alembic import op

revision = "0173"
down_revision = "0172"

# the decisions cannot be counted again if some of their events are gone
_RESTART = """
    DO $$ BEGIN
        IF EXISTS (SELECT FROM counting_position, handover_periods WHERE NOT has_restarted_reports) THEN
            UPDATE document_figures_counted SET position = 0;
            UPDATE findings_counted SET older = '99';
            IF EXISTS (SELECT FROM history WHERE dropped = 0) THEN
                DELETE FROM fairness_figures;
                UPDATE fairness_counted SET position = 0;
            END IF;
        END IF;
    END $$
"""


def upgrade() -> None:
    op.execute(_RESTART)
    op.execute("ALTER TABLE counting_position DROP COLUMN has_restarted_reports")
