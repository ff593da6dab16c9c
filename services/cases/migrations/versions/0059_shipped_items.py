"""Keep shipped service items apart from those that a city has published."""

from alembic import op

from chassis.tables import run_script

revision = "0059"
down_revision = "0058"


def upgrade() -> None:
    run_script(op, __file__)
