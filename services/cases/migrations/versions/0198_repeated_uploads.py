"""Let a repeated upload find the job that is already doing its work."""

from alembic import op

revision = "0198"
down_revision = "0197"


def upgrade() -> None:
    op.execute("ALTER TABLE page_jobs ADD COLUMN digest text, ADD COLUMN is_awaited boolean NOT NULL DEFAULT false")
