"""Creates the tables of the first release. They are in the SQL file beside this one."""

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

revision = "0028"
down_revision = None


def upgrade() -> None:
    create_outbox(op)
    create_replays(op)
    create_inbox(op)
    create_recently(op)
    create_schedule(op)
    create_rate_limits(op)
    run_script(op, __file__)
