"""Adds a column that says with which program a permission to act for another person was given. It is null if a former
release has saved the permission."""

from alembic import op

revision = "0043"
down_revision = "0042"


def upgrade() -> None:
    op.execute("ALTER TABLE mandates ADD client text")
