"""Give the messages of one transaction rising times. So messages about one case are sent in the order in which they
were added."""

from alembic import op

revision = "0022"
down_revision = "0021"


def upgrade() -> None:
    op.execute("ALTER TABLE deliveries ALTER created_at SET DEFAULT clock_timestamp()")
