"""Add tables for nightly work: anonymous ratings wait there until the night in which they are detached from their
encounters, and the public figures get an edition each night."""

from alembic import op

from chassis.tables import run_script

revision = "0013"
down_revision = "0012"


def upgrade() -> None:
    run_script(op, __file__)
