"""Add a table of the texts that a provider refuses. Operators see it, and all processes that send use it."""

from alembic import op

revision = "0018"
down_revision = "0017"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE refused_texts (
            provider text NOT NULL,
            text text NOT NULL,
            about text NOT NULL,
            reason text NOT NULL,
            refused_at timestamptz NOT NULL DEFAULT now(),
            PRIMARY KEY (provider, text)
        )
        """
    )
