"""Find the cases of a hall by an index, and remember which other cases a clerk has looked up."""

from alembic import op

from chassis.tables import build_index

revision = "0169"
down_revision = "0168"

_FILTERED_BY = "department, status, decision, item, channel, handler, assignee, due_on, due_stage, clock_from"


def upgrade() -> None:
    with op.get_context().autocommit_block():
        op.execute(
            """
            CREATE TABLE IF NOT EXISTS looked_up_cases (
                clerk text NOT NULL,
                number text NOT NULL,
                until timestamptz NOT NULL,
                PRIMARY KEY (clerk, number)
            )
            """
        )
        build_index(op, "cases_of_region", f"cases (region, number) INCLUDE ({_FILTERED_BY})")
        build_index(
            op,
            "cases_of_filing_hall",
            f"cases (filed_hall, number) INCLUDE (region, {_FILTERED_BY}) WHERE filed_hall IS NOT NULL",
        )
