"""Save which opinions officers ask for, and who may read a case meanwhile."""

from alembic import op

revision = "0070"
down_revision = "0069"


def upgrade() -> None:
    op.execute("ALTER TABLE cases ADD COLUMN advisers text")
    op.execute(
        """
        CREATE TABLE opinions (
            id uuid PRIMARY KEY,
            number text NOT NULL REFERENCES cases,
            question text NOT NULL,
            until date NOT NULL,
            asked_by text NOT NULL,
            asked_from text NOT NULL,
            asked_at timestamptz NOT NULL,
            department text NOT NULL,
            officer text,
            answer text,
            outcome text,
            ended_at timestamptz,
            ended_by text
        )
        """
    )
    op.execute("CREATE INDEX opinions_of_case ON opinions (number, asked_at)")
    op.execute("CREATE INDEX opinions_wanted ON opinions (department, until) WHERE ended_at IS NULL")
