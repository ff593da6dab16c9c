"""Let the home page find the external cases that wait for a person, without reading the person's other ones."""

from alembic import op

revision = "0191"
down_revision = "0190"


def upgrade() -> None:
    op.execute(
        "CREATE INDEX external_cases_awaited ON external_cases (applicant, changed_at, number)"
        " WHERE status IN ('correction_requested', 'provisionally_accepted')"
    )
