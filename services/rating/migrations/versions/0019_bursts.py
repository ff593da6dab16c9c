"""Let ratings of a place wait if unusually many arrive at once, until an auditor has looked at them."""

from alembic import op

from chassis.tables import run_script

revision = "0019"
down_revision = "0018"


def upgrade() -> None:
    run_script(op, __file__)
