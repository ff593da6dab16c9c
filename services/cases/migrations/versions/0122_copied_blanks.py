"""Let the blank of a copied service share the bytes of the original's."""

from alembic import op

revision = "0122"
down_revision = "0121"


def upgrade() -> None:
    op.execute("ALTER TABLE blank_forms ADD COLUMN copy_of uuid")
