"""Let the archive find the cases that a department has ended in a period, without reading its older ones."""

from alembic import op

revision = "0193"
down_revision = "0192"


def upgrade() -> None:
    op.execute(
        "CREATE INDEX cases_ended_by_department ON cases (department, updated_at) INCLUDE (number, submitted_at)"
        " WHERE status IN ('not_accepted', 'withdrawn', 'lapsed', 'closed')"
    )
