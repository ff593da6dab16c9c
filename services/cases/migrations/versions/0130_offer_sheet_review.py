"""Add how the sheet of a list was read, so that its approver sees what its uploader saw."""

from alembic import op

revision = "0130"
down_revision = "0129"


def upgrade() -> None:
    op.execute("ALTER TABLE offer_lists ADD COLUMN sheet_review jsonb")
