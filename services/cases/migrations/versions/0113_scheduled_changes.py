"""Add the approved changes of service items that wait for their day."""

from alembic import op

revision = "0113"
down_revision = "0112"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE item_scheduled_changes (
            code text NOT NULL,
            revision integer NOT NULL,
            department text NOT NULL,
            source json NOT NULL,
            base json NOT NULL,
            base_versions jsonb NOT NULL,
            authors text[] NOT NULL,
            review json NOT NULL,
            PRIMARY KEY (code, revision)
        )
        """
    )
