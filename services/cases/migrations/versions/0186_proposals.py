"""Add the decisions that wait for a review or a signature."""

from alembic import op

revision = "0186"
down_revision = "0185"


def upgrade() -> None:
    op.execute("ALTER TABLE cases ADD IF NOT EXISTS is_proposed boolean NOT NULL DEFAULT false")
    op.execute(
        """
        CREATE TABLE proposals (
            id uuid PRIMARY KEY,
            serial bigint GENERATED ALWAYS AS IDENTITY,
            number text NOT NULL REFERENCES cases,
            action text NOT NULL,
            needs_review boolean NOT NULL,
            waits_for text NOT NULL,
            excluded text[] NOT NULL,
            sequence integer NOT NULL,
            proposed_by text NOT NULL,
            proposed_at timestamptz NOT NULL,
            reviewed_by text,
            reviewed_at timestamptz,
            ended_by text,
            ended_at timestamptz,
            outcome text,
            cause text,
            content bytea
        )
        """
    )
    op.execute("CREATE UNIQUE INDEX proposals_open ON proposals (number) WHERE ended_at IS NULL")
    op.execute("CREATE INDEX proposals_of_case ON proposals (number, serial)")
