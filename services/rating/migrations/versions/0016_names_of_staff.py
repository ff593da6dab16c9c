"""Add a table with the names of officers, so that their colleagues can see in lists who works on a message or
rating."""

from alembic import op

revision = "0016"
down_revision = "0015"


def upgrade() -> None:
    op.execute("CREATE TABLE matter_staff (subject text PRIMARY KEY, department text NOT NULL, name text NOT NULL)")
