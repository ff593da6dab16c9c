"""Add the tables that rectifications and messages to departments have in common."""

from alembic import op

from chassis.tables import run_script

revision = "0006"
down_revision = "0005"


def upgrade() -> None:
    run_script(op, __file__)
