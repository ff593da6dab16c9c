"""Remember of which failed events a webhook's owner was notified."""

from alembic import op

revision = "0143"
down_revision = "0142"


def upgrade() -> None:
    op.execute("ALTER TABLE webhooks ADD COLUMN reported_until timestamptz")
