"""Add triggers by which new deliveries and escalations wake the process that sends them."""

from alembic import op

from chassis.tables import wake_on_insert

revision = "0006"
down_revision = "0005"


def upgrade() -> None:
    wake_on_insert(op, "deliveries", "escalations")
