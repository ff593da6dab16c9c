"""Index the results that wait to be collected, so that "my applications" need not scan a company's cases for them."""

from alembic import op

from chassis.tables import build_index

revision = "0147"
down_revision = "0146"


def upgrade() -> None:
    with op.get_context().autocommit_block():
        build_index(
            op, "cases_of_applicant_ready", "cases (applicant) WHERE collection = 'ready' AND delivered_by IS NULL"
        )
