"""Add tables for the public figures: counts of ratings, and of what departments have done after bad ones."""

from alembic import op

from chassis.tables import run_script

revision = "0007"
down_revision = "0006"


def upgrade() -> None:
    run_script(op, __file__)
