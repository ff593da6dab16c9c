"""Remember which staff have not accepted their invitation yet, and the staff numbers by which a sheet names them."""

from alembic import op

revision = "0051"
down_revision = "0050"


def upgrade() -> None:
    op.execute(
        "ALTER TABLE accounts ADD COLUMN is_invited boolean NOT NULL DEFAULT false, ADD COLUMN staff_number text"
    )


def downgrade() -> None:
    op.execute("ALTER TABLE accounts DROP COLUMN staff_number, DROP COLUMN is_invited")
