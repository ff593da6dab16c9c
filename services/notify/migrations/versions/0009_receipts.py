"""Allow the status `delivered`. A provider may report after the sending whether a message has arrived."""

from alembic import op

revision = "0009"
down_revision = "0008"


def upgrade() -> None:
    op.execute("ALTER TABLE deliveries DROP CONSTRAINT deliveries_status_check")
    op.execute(
        "ALTER TABLE deliveries ADD CONSTRAINT deliveries_status_check"
        " CHECK (status IN ('pending', 'sent', 'delivered', 'failed')) NOT VALID"
    )
    op.execute("ALTER TABLE deliveries VALIDATE CONSTRAINT deliveries_status_check")
