"""Record how the fix of a rectification is counted, so that a rejected one can be taken out of the statistics.

An open rectification that was settled is counted already. It was in time for certain if its limit had reached no stage.
"""

from alembic import op

revision = "0042"
down_revision = "0041"


def upgrade() -> None:
    op.execute("ALTER TABLE matters ADD COLUMN counted_fix text")
    op.execute(
        """
        UPDATE matters SET counted_fix = CASE WHEN (
            SELECT action FROM matter_entries WHERE matter = matters.id AND sequence < settled.sequence
                AND action IN ('answer', 'limit') ORDER BY sequence DESC LIMIT 1
        ) = 'answer' THEN 'in-time' ELSE 'late' END
        FROM (
            SELECT matter, min(sequence) AS sequence FROM matter_entries WHERE action = 'settle' GROUP BY matter
        ) AS settled
        WHERE settled.matter = matters.id AND closed_at IS NULL
        """
    )
