"""Save the day of the appointment for which a case is suspended."""

from alembic import op

revision = "0071"
down_revision = "0070"


def upgrade() -> None:
    op.execute("ALTER TABLE cases ADD COLUMN appointment_on date")
