"""Record which member of a company has uploaded a file, and whether it is their own identity document."""

from alembic import op

from chassis.tables import build_index

revision = "0106"
down_revision = "0105"


def upgrade() -> None:
    with op.get_context().autocommit_block():
        op.execute(
            "ALTER TABLE attachments ADD COLUMN IF NOT EXISTS uploaded_by text,"
            " ADD COLUMN IF NOT EXISTS is_private boolean NOT NULL DEFAULT false"
        )
        build_index(op, "attachments_of_uploader", "attachments (uploaded_by) WHERE uploaded_by IS NOT NULL")
