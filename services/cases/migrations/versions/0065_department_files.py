"""Keep files that departments' own systems hand in."""

from alembic import op

revision = "0065"
down_revision = "0064"


def upgrade() -> None:
    op.execute("ALTER TABLE attachments ADD COLUMN added_by text, ADD COLUMN sent_with text")
    op.execute("CREATE INDEX attachments_sent_with ON attachments (sent_with) WHERE sent_with IS NOT NULL")
