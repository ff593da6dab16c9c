"""Index the cases that wait in a step of their applicant. Otherwise each worklist reads all open cases to find them."""

from alembic import op

from chassis.tables import build_index

revision = "0084"
down_revision = "0083"

_COLUMNS = "(department, due_on, number) INCLUDE (status, item, region, channel, assignee, due_stage, clock_from)"
_WAITS = "handler IS NULL AND status IN ('submitted', 'accepted') AND clock_from IS NULL AND due_on IS NOT NULL"


def upgrade() -> None:
    with op.get_context().autocommit_block():
        build_index(op, "cases_awaiting_applicant", f"cases {_COLUMNS} WHERE {_WAITS}")
