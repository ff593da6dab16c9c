"""Let owners pause a webhook, and show them the readers and the latest events of a queue."""

from alembic import op

revision = "0131"
down_revision = "0130"


def upgrade() -> None:
    op.execute("ALTER TABLE webhooks ADD COLUMN paused_at timestamptz, ADD COLUMN pause_ended_at timestamptz")
    op.execute("ALTER TABLE subscriptions ADD COLUMN filter_changed_at timestamptz, ADD COLUMN readers integer")
