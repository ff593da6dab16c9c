"""Record that a company's legal representative has filed a case, with an identity that was checked in person."""

from alembic import op

revision = "0166"
down_revision = "0165"


def upgrade() -> None:
    op.execute("ALTER TABLE cases ADD COLUMN is_by_representative boolean NOT NULL DEFAULT false")
