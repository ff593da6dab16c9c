"""Let auditors search the access log by the number of a case."""

from alembic import op

from chassis.tables import build_index

revision = "0073"
down_revision = "0072"


def upgrade() -> None:
    with op.get_context().autocommit_block():
        build_index(op, "access_log_of_case", "access_log (number, at, id) WHERE number IS NOT NULL")
