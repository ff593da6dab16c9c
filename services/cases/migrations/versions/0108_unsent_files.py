"""Index the files that may never have been sent."""

from alembic import op

from chassis.tables import build_index

revision = "0108"
down_revision = "0107"


def upgrade() -> None:
    op.execute("ALTER TABLE attachments ADD COLUMN IF NOT EXISTS is_swept boolean NOT NULL DEFAULT false")
    with op.get_context().autocommit_block():
        candidates = "NOT is_swept AND (answers IS NOT NULL OR document IN ('_answer', '_result'))"
        build_index(op, "attachments_to_sweep", f"attachments (number) WHERE {candidates}")
