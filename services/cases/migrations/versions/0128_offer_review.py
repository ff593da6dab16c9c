"""Add what the approver of a list has ticked as paid for another period, and mark rows with somebody else's name."""

from alembic import op

revision = "0128"
down_revision = "0127"


def upgrade() -> None:
    op.execute("ALTER TABLE offer_lists ADD COLUMN ticked text[]")
    op.execute(
        "ALTER TABLE offers ADD COLUMN ticked_cases text[] NOT NULL DEFAULT '{}',"
        " ADD COLUMN has_other_name boolean NOT NULL DEFAULT false"
    )
