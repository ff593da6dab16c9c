"""The database of the first release. The SQL file beside this one has the tables."""

from alembic import op

from chassis.tables import create_inbox, create_outbox, create_replays, create_schedule, run_script

revision = "0005"
down_revision = None


def upgrade() -> None:
    create_outbox(op)
    create_replays(op)
    create_inbox(op)
    create_schedule(op)
    run_script(op, __file__)
