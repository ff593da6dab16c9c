"""Index a person's open cases as the home page lists them. Otherwise it reads and sorts all of them to show three."""

from alembic import op

from chassis.tables import build_index

revision = "0097"
down_revision = "0096"

_OPEN = "status IN ('submitted', 'accepted', 'provisionally_accepted', 'correction_requested', 'suspended')"
_AWAITED = """
    status IN ('correction_requested', 'provisionally_accepted')
    OR (status IN ('submitted', 'accepted') AND clock_from IS NULL AND due_on IS NOT NULL)
    OR question IS NOT DISTINCT FROM 'asked'
"""


def upgrade() -> None:
    with op.get_context().autocommit_block():
        build_index(op, "cases_of_applicant_awaited", f"cases (applicant) WHERE {_AWAITED}")
        build_index(op, "cases_of_applicant_due", f"cases (applicant, due_on, number DESC) WHERE {_OPEN}")
        op.execute("DROP INDEX CONCURRENTLY IF EXISTS cases_of_applicant_open")
