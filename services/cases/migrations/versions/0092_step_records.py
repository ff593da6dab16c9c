"""Add what staff record in a step, and what the rules of a case's current step need to know."""

from alembic import op

revision = "0092"
down_revision = "0091"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE step_records (
            id uuid PRIMARY KEY,
            number text NOT NULL REFERENCES cases (number),
            step text NOT NULL,
            step_sequence integer NOT NULL,
            revision integer NOT NULL,
            author text NOT NULL,
            saved_at timestamptz NOT NULL,
            content bytea NOT NULL,
            UNIQUE (number, step_sequence, step)
        )
        """
    )
    op.execute(
        "ALTER TABLE cases ADD COLUMN IF NOT EXISTS step_sequence integer,"
        " ADD COLUMN IF NOT EXISTS step_ends_from date, ADD COLUMN IF NOT EXISTS barred_officer text"
    )
