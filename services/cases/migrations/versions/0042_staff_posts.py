"""Save who works where, and add an index for finding the cases of somebody who has left."""

from alembic import op

from chassis.tables import build_index, create_staff_posts

revision = "0042"
down_revision = "0041"

_OPEN = "'submitted', 'accepted', 'provisionally_accepted', 'correction_requested', 'suspended'"


def upgrade() -> None:
    with op.get_context().autocommit_block():
        build_index(op, "cases_in_hand", f"cases (assignee, number) WHERE assignee IS NOT NULL AND status IN ({_OPEN})")
    create_staff_posts(op)
