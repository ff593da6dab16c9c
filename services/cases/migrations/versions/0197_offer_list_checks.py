"""Keep the last check of a list's rows. A list without one is checked when it is next opened."""

from alembic import op

revision = "0197"
down_revision = "0196"


def upgrade() -> None:
    op.execute("ALTER TABLE offer_lists ADD COLUMN last_check jsonb")
