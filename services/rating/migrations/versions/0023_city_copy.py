"""Add the copy of the city's directory and site settings."""

from alembic import op

from chassis.tables import create_city_copy

revision = "0023"
down_revision = "0022"


def upgrade() -> None:
    create_city_copy(op)
