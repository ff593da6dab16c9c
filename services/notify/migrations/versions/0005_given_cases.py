"""Add a column that says what a message to everybody with a certain role is about: an escalation, or a case that was
passed to their department."""

from alembic import op

revision = "0005"
down_revision = "0004"


def upgrade() -> None:
    op.execute("ALTER TABLE escalations ADD COLUMN told text NOT NULL DEFAULT 'case.escalated'")
