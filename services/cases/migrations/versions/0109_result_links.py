"""Add what the result of a service does, as its department has confirmed it."""

from alembic import op

revision = "0109"
down_revision = "0108"


def upgrade() -> None:
    # an empty `situation` means the whole service; a payment and a plain decision have an empty `type`
    op.execute(
        """
        CREATE TABLE result_links (
            item text NOT NULL,
            situation text NOT NULL,
            effect text NOT NULL,
            type text NOT NULL,
            confirmed_by text NOT NULL,
            confirmed_at timestamptz NOT NULL,
            PRIMARY KEY (item, situation)
        )
        """
    )
