"""Publish `account.erased` again for every closed account, so that `cases` learns of those closed before 1.0."""

from alembic import op

revision = "0072"
down_revision = "0071"


def upgrade() -> None:
    op.execute("UPDATE accounts SET erased_at = NULL WHERE erased_at IS NOT NULL")
