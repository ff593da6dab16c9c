"""Let departments assign cases to their own case systems, and choose one for the new cases of a service item."""

from alembic import op

revision = "0064"
down_revision = "0063"


def upgrade() -> None:
    op.execute("ALTER TABLE cases ADD COLUMN system text")
    op.execute("ALTER TABLE case_staff ADD COLUMN is_system boolean NOT NULL DEFAULT false")
    # replicas of the former release must be able to add and change rows of officers, so nothing refers to these
    op.execute("CREATE TABLE system_choices (item text PRIMARY KEY, system text NOT NULL)")
