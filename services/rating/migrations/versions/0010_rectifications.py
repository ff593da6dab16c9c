"""Add a table for rectifications, the work that follows bad ratings."""

from alembic import op

revision = "0010"
down_revision = "0009"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE rectifications (
            id text PRIMARY KEY REFERENCES matters ON DELETE CASCADE,
            opinion text NOT NULL,
            score smallint NOT NULL CHECK (score BETWEEN 1 AND 5),
            month date NOT NULL,
            reasons text[] NOT NULL,
            told integer NOT NULL
        )
        """
    )
    op.execute("CREATE INDEX rectifications_of_opinion ON rectifications (opinion)")
