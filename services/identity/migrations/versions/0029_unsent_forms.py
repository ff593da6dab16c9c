"""Adds the table of forms that people sent after their session had ended."""

from alembic import op

revision = "0029"
down_revision = "0028"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE unsent_forms (
            id text PRIMARY KEY,
            subject text NOT NULL REFERENCES accounts,
            clerk text REFERENCES accounts,
            sealed bytea NOT NULL,
            kept_at timestamptz NOT NULL
        )
        """
    )
    for column in ("subject", "clerk", "kept_at"):
        op.execute(f"CREATE INDEX ix_unsent_forms_{column} ON unsent_forms ({column})")
