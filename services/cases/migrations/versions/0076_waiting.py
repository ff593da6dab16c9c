"""Find the open cases that wait, which are at the end of the worklist. Otherwise each worklist reads all open cases."""

from alembic import op

from chassis.tables import build_index

revision = "0076"
down_revision = "0075"

_COLUMNS = "(department, due_on, number) INCLUDE (status, item, region, channel, assignee, due_stage, clock_from)"
_WAITS = "handler IS NULL AND status IN ('provisionally_accepted', 'correction_requested', 'suspended')"


def upgrade() -> None:
    with op.get_context().autocommit_block():
        build_index(op, "cases_waiting", f"cases {_COLUMNS} WHERE {_WAITS}")
