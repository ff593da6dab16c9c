"""Add the conversions that `onehall upgrade` runs after the migrations. Only `cases` keeps the log of upgrades."""

from alembic import op

from chassis.tables import CREATE_CONVERSIONS

revision = "0066"
down_revision = "0065"


def upgrade() -> None:
    op.execute(CREATE_CONVERSIONS)
    op.execute("DROP TABLE finished_releases")
