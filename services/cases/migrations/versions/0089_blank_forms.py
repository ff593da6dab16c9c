"""Add the blanks and samples of forms, and note the cases whose applicants need not hand in their ID card."""

from alembic import op

revision = "0089"
down_revision = "0088"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE blank_forms (
            id uuid PRIMARY KEY,
            item text NOT NULL,
            document text NOT NULL,
            kind text NOT NULL,
            name text NOT NULL,
            added_by text NOT NULL,
            part text,
            length integer,
            media_type text,
            sha256 text,
            discard_at timestamptz
        )
        """
    )
    op.execute(
        "CREATE UNIQUE INDEX blank_forms_attached ON blank_forms (item, document, kind) WHERE discard_at IS NULL"
    )
    op.execute("ALTER TABLE cases ADD COLUMN IF NOT EXISTS is_identified boolean NOT NULL DEFAULT false")
