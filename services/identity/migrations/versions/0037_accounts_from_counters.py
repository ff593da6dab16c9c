"""Lets auditors list the accounts that clerks have opened at a counter. Such an account can later be joined to one that
the person makes themselves."""

from alembic import op

from chassis.tables import build_index

revision = "0037"
down_revision = "0036"


def upgrade() -> None:
    # building the indexes may take minutes. If this migration was interrupted then, the column already exists
    op.execute("ALTER TABLE accounts ADD COLUMN IF NOT EXISTS joined_to text")
    with op.get_context().autocommit_block():
        build_index(op, "accounts_joined", "accounts (joined_to) WHERE joined_to IS NOT NULL")
        build_index(op, "access_log_of_counters", "access_log (at, id) WHERE what = 'account'")
