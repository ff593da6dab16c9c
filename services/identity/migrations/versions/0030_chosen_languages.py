"""Adds columns that say whether a person has chosen the language of their account, and in which language they began to
recover it."""

from alembic import op

revision = "0030"
down_revision = "0029"


def upgrade() -> None:
    op.execute("ALTER TABLE accounts ADD language_chosen boolean NOT NULL DEFAULT false")
    op.execute("ALTER TABLE recovery_attempts ADD locale text")
    op.execute("ALTER TABLE recoveries ADD locale text")
    op.execute("ALTER TABLE security_notices ADD locale text")
