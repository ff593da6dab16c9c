"""Add tables for what many people say in ratings and messages. It is grouped at night."""

from alembic import op

from chassis.tables import run_script

revision = "0022"
down_revision = "0021"


def upgrade() -> None:
    run_script(op, __file__)
