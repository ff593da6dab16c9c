"""Withdraw a seal only when nobody is asking for it any more, and notice a result that changes while its seal is
taken."""

from alembic import op

revision = "0062"
down_revision = "0061"

# A seal service may not know a seal yet that it is just making. If it were told to withdraw it, it would confirm that,
# and then seal the result that has ended. So an attempt that is under way keeps its time (`seal_tasks.LEASE`).
# Each change updates the row, and so waits for a transaction that has just read the result
_LOOK = """
    CREATE OR REPLACE FUNCTION look_at_seal() RETURNS trigger LANGUAGE plpgsql AS
    $$ BEGIN
        UPDATE result_seals SET tries = 0,
            next_at = CASE
                WHEN next_at IS NULL OR sha256 IS NOT NULL THEN now()
                WHEN asked_at IS NULL THEN next_at
                ELSE least(next_at, now() + interval '3 minutes')
            END,
            due_since = CASE WHEN next_at IS NOT NULL AND asked_at IS NULL THEN due_since ELSE now() END
        WHERE result = NEW.id;
        RETURN NULL;
    END $$
"""


def upgrade() -> None:
    op.execute(_LOOK)
