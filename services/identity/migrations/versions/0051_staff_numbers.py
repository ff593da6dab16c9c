"""Store the staff numbers by which a sheet names staff."""

from alembic import op

revision = "0051"
down_revision = "0050"


def upgrade() -> None:
    op.execute("ALTER TABLE accounts ADD COLUMN staff_number text")
