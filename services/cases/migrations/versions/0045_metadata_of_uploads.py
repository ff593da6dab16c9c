"""Save what a client says about its upload, so that it can be returned unchanged."""

from alembic import op

revision = "0045"
down_revision = "0044"


def upgrade() -> None:
    op.execute("ALTER TABLE attachments ADD COLUMN metadata bytea")
