"""Add the number of the case from which an application was begun. It is no foreign key: cases may be deleted."""

from alembic import op

revision = "0151"
down_revision = "0150"


def upgrade() -> None:
    op.execute("ALTER TABLE cases ADD COLUMN begun_from text")
