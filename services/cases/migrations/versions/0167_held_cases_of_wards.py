"""Store until when a case does not lapse, because its applicant's guardianship rests."""

from alembic import op

revision = "0167"
down_revision = "0166"


def upgrade() -> None:
    op.execute("ALTER TABLE cases ADD COLUMN held_until date")
