"""Adds a trigger that wakes a sending process when there is a new notice for it. These notices tell clients that a
session has ended."""

from alembic import op

from chassis.tables import wake_on_insert

revision = "0034"
down_revision = "0033"


def upgrade() -> None:
    wake_on_insert(op, "logout_notices")
