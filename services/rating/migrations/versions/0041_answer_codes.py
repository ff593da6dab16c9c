"""Add the codes with which people who have rated under their name without signing in read the answer."""

from alembic import op

revision = "0041"
down_revision = "0040"


def upgrade() -> None:
    op.execute("CREATE TABLE answer_codes (code_hash text PRIMARY KEY, number text NOT NULL, encounter integer)")
