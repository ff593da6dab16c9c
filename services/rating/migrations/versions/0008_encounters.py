"""Add tables for the times when people were served. Each can be rated once, under a name or anonymously, whether it
belongs to a case or only to a place."""

from alembic import op

from chassis.tables import create_rate_limits, create_recently, run_script

revision = "0008"
down_revision = "0007"


def upgrade() -> None:
    create_rate_limits(op)
    create_recently(op)
    run_script(op, __file__)
