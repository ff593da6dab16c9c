"""Adds a column that says when a mail server has answered that an email address does not exist."""

from alembic import op

revision = "0031"
down_revision = "0030"


def upgrade() -> None:
    op.execute("ALTER TABLE identifiers ADD unreachable_at timestamptz")
