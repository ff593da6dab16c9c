"""Save the addresses that belong to a case, and whether a request has reached its applicant."""

from alembic import op

from chassis.tables import build_index

revision = "0079"
down_revision = "0078"


def upgrade() -> None:
    op.execute("ALTER TABLE cases ADD COLUMN IF NOT EXISTS reach text")
    op.execute(
        "CREATE TABLE IF NOT EXISTS case_addresses (number text PRIMARY KEY REFERENCES cases, content bytea NOT NULL)"
    )
    # the lock of ALTER TABLE must not be held while the cases are read
    with op.get_context().autocommit_block():
        # a request that was taken over has a sequence below 1. No message was sent about it
        op.execute(
            """
            UPDATE cases SET reach = CASE WHEN request.note IS NULL THEN 'unnamed' ELSE 'unreached' END
            FROM case_history AS request
            WHERE cases.status = 'correction_requested' AND request.number = cases.number AND request.sequence < 1
              AND request.event = 'case.correction-requested' AND request.at = cases.asked_at
            """
        )
        build_index(op, "cases_unreached", "cases (department) WHERE reach IN ('unreached', 'unnamed')")
