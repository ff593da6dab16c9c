"""Store the grounds of each decision."""

from alembic import op

revision = "0127"
down_revision = "0126"


def upgrade() -> None:
    op.execute(
        "CREATE TABLE decision_grounds"
        " (result uuid PRIMARY KEY REFERENCES results ON DELETE CASCADE, content bytea NOT NULL)"
    )
