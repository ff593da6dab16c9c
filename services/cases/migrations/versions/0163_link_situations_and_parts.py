"""Let a link name the situations in which it holds, and the parts of a compound material."""

from alembic import op

revision = "0163"
down_revision = "0162"


def upgrade() -> None:
    op.execute(
        """
        ALTER TABLE document_links
            ADD COLUMN own_in text[] NOT NULL DEFAULT '{}',
            ADD COLUMN parts jsonb NOT NULL DEFAULT '[]'
        """
    )
