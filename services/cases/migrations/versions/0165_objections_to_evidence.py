"""Store what an applicant says is wrong in a fetched document, encrypted."""

from alembic import op

revision = "0165"
down_revision = "0164"


def upgrade() -> None:
    op.execute("ALTER TABLE evidence ADD COLUMN objection bytea")
