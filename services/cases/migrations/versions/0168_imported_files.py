"""Mark the files that come from a legacy system, because their check must not change them."""

from alembic import op

revision = "0168"
down_revision = "0167"


def upgrade() -> None:
    op.execute("ALTER TABLE attachments ADD COLUMN is_imported boolean NOT NULL DEFAULT false")
