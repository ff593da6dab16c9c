"""Add the confirmations of forms that are filled in online."""

from alembic import op

revision = "0136"
down_revision = "0135"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE form_confirmations (
            id uuid PRIMARY KEY,
            number text NOT NULL REFERENCES cases,
            document text NOT NULL,
            sequence integer NOT NULL,
            at timestamptz NOT NULL,
            is_current boolean NOT NULL,
            content bytea NOT NULL,
            UNIQUE (number, sequence, document)
        )
        """
    )
