"""Remember why a member of staff is listed for the supervisors."""

from alembic import op

revision = "0062"
down_revision = "0061"


def upgrade() -> None:
    op.execute("ALTER TABLE new_staff ADD COLUMN reason text")
