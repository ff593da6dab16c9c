"""Add the conversions that `onehall upgrade` runs after the migrations."""

from alembic import op

from chassis.tables import CREATE_CONVERSIONS

revision = "0170"
down_revision = "0169"


def upgrade() -> None:
    op.execute(CREATE_CONVERSIONS)
