"""Add the type of record with which a service answers an enquiry."""

from alembic import op

revision = "0150"
down_revision = "0149"


def upgrade() -> None:
    op.execute("ALTER TABLE result_links ADD COLUMN record_type text NOT NULL DEFAULT ''")
