"""Keep the time limits of merged messages, and the messages that a front office has to pass on."""

from alembic import op

from chassis.tables import run_script

revision = "0020"
down_revision = "0019"


def upgrade() -> None:
    run_script(op, __file__)
