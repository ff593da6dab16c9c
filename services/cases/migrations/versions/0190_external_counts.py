"""Let the leaders' report count external cases from an index."""

from alembic import op

revision = "0190"
down_revision = "0189"


def upgrade() -> None:
    op.execute("CREATE INDEX external_cases_by_time ON external_cases (submitted_at) INCLUDE (department, region)")
