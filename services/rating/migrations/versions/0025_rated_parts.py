"""Store the bundle of a company's rated case, because the bundle's handlers may read the rating and what follows."""

from alembic import op

revision = "0025"
down_revision = "0024"


def upgrade() -> None:
    op.execute("CREATE TABLE rated_parts (number text PRIMARY KEY, joint_item text NOT NULL)")
