"""Validate two checks that databases of release 0.1 may have as `NOT VALID`. They were widened, so no row fails."""

from alembic import op

revision = "0179"
down_revision = "0178"


def upgrade() -> None:
    op.execute("ALTER TABLE cases VALIDATE CONSTRAINT cases_status_check")
    op.execute("ALTER TABLE evidence VALIDATE CONSTRAINT evidence_origin_check")
