"""Keep why a bulletin was returned, and leave its authors out of the request to approve it."""

from alembic import op

revision = "0046"
down_revision = "0045"


def upgrade() -> None:
    op.execute("ALTER TABLE bulletin_versions ADD COLUMN return_reason text")
    op.execute("ALTER TABLE escalations ADD COLUMN excluded text[] NOT NULL DEFAULT '{}'")
