"""Let an operator enable a register of records for applications, and let an enquiry belong to evidence."""

from alembic import op

revision = "0161"
down_revision = "0160"


def upgrade() -> None:
    op.execute("ALTER TABLE registries ADD COLUMN for_applications boolean NOT NULL DEFAULT false")
    op.execute("ALTER TABLE record_enquiries ADD COLUMN evidence uuid")
