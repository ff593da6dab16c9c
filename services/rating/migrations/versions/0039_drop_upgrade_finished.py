"""Delete the job with which `onehall upgrade finish` woke the service."""

from alembic import op

revision = "0039"
down_revision = "0038"


def upgrade() -> None:
    op.execute("DELETE FROM schedule WHERE name = 'upgrade-finished'")
