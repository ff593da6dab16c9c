"""Let people without a password confirm a sign-in at an external login with a code to their phone."""

from alembic import op

revision = "0050"
down_revision = "0049"


def upgrade() -> None:
    op.execute("ALTER TABLE pending_sign_ins ADD COLUMN needs_phone boolean NOT NULL DEFAULT false")
    op.execute("ALTER TABLE upstream_links ADD COLUMN tells_time boolean")
