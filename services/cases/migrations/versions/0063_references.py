"""Save the numbers that departments' systems and partners have for cases."""

from alembic import op

revision = "0063"
down_revision = "0062"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE case_references (
            owner text,
            reference text,
            found_by text NOT NULL,
            number text NOT NULL REFERENCES cases (number),
            added_at timestamptz NOT NULL,
            PRIMARY KEY (owner, reference)
        )
        """
    )
    op.execute("CREATE INDEX ix_case_references_found_by ON case_references (found_by)")
    op.execute("CREATE INDEX ix_case_references_number ON case_references (number)")
