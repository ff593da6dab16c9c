"""Find cases by the last digits of their number."""

from alembic import op

from chassis.tables import build_index

revision = "0069"
down_revision = "0068"


def upgrade() -> None:
    with op.get_context().autocommit_block():
        build_index(op, "cases_ending", "cases (right(number, 4))")
