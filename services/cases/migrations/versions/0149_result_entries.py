"""Add what officers have typed into the draft of a result, so that it survives every button."""

from alembic import op

revision = "0149"
down_revision = "0148"


def upgrade() -> None:
    op.execute("CREATE TABLE result_entries (number text PRIMARY KEY REFERENCES cases, content bytea NOT NULL)")
