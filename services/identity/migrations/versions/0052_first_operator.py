"""Store the link that creates the first operator of a new platform."""

from alembic import op

revision = "0052"
down_revision = "0051"


def upgrade() -> None:
    op.execute("CREATE TABLE first_operator_links (code_hash text PRIMARY KEY, expires_at timestamptz NOT NULL)")
