"""Let the blank of a copied service share the bytes of the original's."""

from alembic import op

revision = "0122"
down_revision = "0121"


def upgrade() -> None:
    op.execute("ALTER TABLE blank_forms ADD COLUMN copy_of uuid")


def downgrade() -> None:
    op.execute("DELETE FROM blank_forms WHERE copy_of IS NOT NULL")
    op.execute("ALTER TABLE blank_forms DROP COLUMN copy_of")
