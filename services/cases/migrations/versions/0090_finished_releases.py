"""Add the releases whose upgrade is finished. An existing platform has none, because older replicas may still run."""

from alembic import op

revision = "0090"
down_revision = "0089"


def upgrade() -> None:
    op.execute(
        "CREATE TABLE finished_releases (version text PRIMARY KEY, finished_at timestamptz NOT NULL DEFAULT now())"
    )
