"""Add whether OneHall prints the certificate of a family. It is null where nobody was asked."""

from alembic import op

revision = "0126"
down_revision = "0125"


def upgrade() -> None:
    op.execute("ALTER TABLE result_links ADD COLUMN is_printed boolean")
