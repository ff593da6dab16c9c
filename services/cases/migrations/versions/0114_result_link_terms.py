"""Add two facts about a licence that no list of guides has."""

from alembic import op

revision = "0114"
down_revision = "0113"


def upgrade() -> None:
    op.execute(
        """
        ALTER TABLE result_links
            ADD COLUMN is_unlimited boolean NOT NULL DEFAULT false,
            ADD COLUMN is_handed_back boolean NOT NULL DEFAULT false
        """
    )
