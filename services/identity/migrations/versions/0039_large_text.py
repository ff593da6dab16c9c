"""Adds a column that says whether a person wants larger text on the pages. It is null if they have not chosen."""

from alembic import op

revision = "0039"
down_revision = "0038"


def upgrade() -> None:
    op.execute("ALTER TABLE accounts ADD COLUMN large_text boolean")
