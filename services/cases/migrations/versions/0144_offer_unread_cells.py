"""Add the cells of a list's sheet that are not read, so that its approver sees them."""

from alembic import op

revision = "0144"
down_revision = "0143"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE offer_unread_cells (
            id uuid PRIMARY KEY,
            list uuid NOT NULL REFERENCES offer_lists ON DELETE CASCADE,
            page integer NOT NULL,
            content bytea NOT NULL,
            UNIQUE (list, page)
        )
        """
    )
