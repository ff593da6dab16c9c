"""Index the cases that wait for a review or a signature, for the worklists."""

from alembic import op

revision = "0188"
down_revision = "0187"


def upgrade() -> None:
    op.execute("CREATE INDEX IF NOT EXISTS cases_proposed ON cases (department, due_on, number) WHERE is_proposed")
