"""Add the notices of acceptance, of non-acceptance and of requests for corrections."""

from alembic import op

revision = "0154"
down_revision = "0153"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE case_notices (
            id uuid PRIMARY KEY,
            number text NOT NULL REFERENCES cases,
            sequence integer NOT NULL,
            content bytea NOT NULL,
            UNIQUE (number, sequence)
        )
        """
    )
