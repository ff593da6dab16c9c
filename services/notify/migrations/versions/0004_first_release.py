"""The database of the first release. The SQL file beside this one has the tables."""

from alembic import op

from chassis.tables import create_inbox, run_script

revision = "0004"
down_revision = None


def upgrade() -> None:
    create_inbox(op)
    run_script(op, __file__)
