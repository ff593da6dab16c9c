"""Add what a city says about the sources of a document type, and record how a document has arrived."""

from alembic import op

revision = "0116"
down_revision = "0115"


def upgrade() -> None:
    op.execute("CREATE TABLE document_type_sources (type text PRIMARY KEY, national_code text, department text)")
    op.execute("ALTER TABLE evidence ADD COLUMN is_instant boolean NOT NULL DEFAULT false")
    op.execute("ALTER TABLE attachments ADD COLUMN is_reused boolean NOT NULL DEFAULT false")
