"""Add the drafts of service items, and their earlier states for undoing."""

from alembic import op

revision = "0093"
down_revision = "0092"


def upgrade() -> None:
    # sources are `json`, because `jsonb` does not keep the order of questions
    op.execute(
        """
        CREATE TABLE item_drafts (
            code text PRIMARY KEY,
            department text NOT NULL,
            regions text[] NOT NULL,
            source json NOT NULL,
            base json,
            base_versions jsonb NOT NULL,
            revision integer NOT NULL,
            status text NOT NULL,
            authors text[] NOT NULL,
            saved_by text NOT NULL,
            saved_at timestamptz NOT NULL,
            field text NOT NULL,
            review json
        )
        """
    )
    op.execute(
        """
        CREATE TABLE item_draft_history (
            code text NOT NULL REFERENCES item_drafts (code),
            revision integer NOT NULL,
            source json NOT NULL,
            PRIMARY KEY (code, revision)
        )
        """
    )
