"""Save how each time limit was counted, and with which version of the calendar. So it can be counted again when the
calendar changes."""

from alembic import op

from chassis.tables import build_index_of_limits, create_calendar_revision

revision = "0043"
down_revision = "0042"


def upgrade() -> None:
    with op.get_context().autocommit_block():
        build_index_of_limits(op, ["case-clock", "declaration-check", "evidence-limit"])
    create_calendar_revision(op)
    op.execute("ALTER TABLE cases ADD COLUMN answer_from date, ADD COLUMN answer_days integer")
