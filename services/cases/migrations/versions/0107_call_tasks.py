"""Save whether staff have to phone the applicant about a question or a decision."""

from alembic import op

from chassis.tables import build_index

revision = "0107"
down_revision = "0106"


def upgrade() -> None:
    op.execute("ALTER TABLE cases ADD COLUMN IF NOT EXISTS call_task text")
    with op.get_context().autocommit_block():
        build_index(op, "cases_to_call", "cases (department) WHERE call_task = 'open'")
