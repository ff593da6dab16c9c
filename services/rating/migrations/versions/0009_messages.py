"""Add tables for messages to departments, and for the texts of published ones."""

from alembic import op

from chassis.tables import run_script

revision = "0009"
down_revision = "0008"


def upgrade() -> None:
    run_script(op, __file__)
