"""The database of the first release. The SQL file beside this one has the tables."""

from alembic import op

from chassis.tables import (
    create_inbox,
    create_outbox,
    create_rate_limits,
    create_recently,
    create_replays,
    create_schedule,
    run_script,
)

revision = "0034"
down_revision = None


def upgrade() -> None:
    create_outbox(op)
    create_replays(op)
    create_inbox(op)
    create_recently(op)
    create_schedule(op)
    create_rate_limits(op)
    run_script(op, __file__)
