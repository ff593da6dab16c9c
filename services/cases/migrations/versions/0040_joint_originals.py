"""Save for each part of a joint case the documents whose originals a clerk has seen at the filing."""

from alembic import op

revision = "0040"
down_revision = "0039"


def upgrade() -> None:
    op.execute("ALTER TABLE joint_parts ADD COLUMN seen text[] NOT NULL DEFAULT '{}'")
