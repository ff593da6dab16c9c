"""Add the proof of a guardianship, and the guardianship by which a ward is served at a counter."""

from alembic import op

revision = "0059"
down_revision = "0058"


def upgrade() -> None:
    op.execute("ALTER TABLE mandates ADD COLUMN proof text")
    op.execute("ALTER TABLE visits ADD COLUMN guardianship uuid")
