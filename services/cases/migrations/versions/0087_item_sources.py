"""Store the source from which a version of a service item was compiled."""

from alembic import op

revision = "0087"
down_revision = "0086"


def upgrade() -> None:
    # not jsonb, which would lose the order of questions, choices and documents
    op.execute("ALTER TABLE item_versions ADD COLUMN IF NOT EXISTS source json")
