"""Add who holds a city's own type of licence. It is null where nobody was asked."""

from alembic import op

revision = "0187"
down_revision = "0186"


def upgrade() -> None:
    op.execute("ALTER TABLE document_types ADD COLUMN held_by text CHECK (held_by IN ('person', 'company', 'either'))")
