"""Let organisations file cases for people whom they have identified."""

from alembic import op

revision = "0066"
down_revision = "0065"


def upgrade() -> None:
    op.execute("ALTER TABLE cases ADD COLUMN partner text")
    op.execute(
        """
        CREATE TABLE filing_agreements (
            partner text,
            reference text,
            name jsonb NOT NULL,
            items text[] NOT NULL,
            ends_at timestamptz NOT NULL,
            made_at timestamptz NOT NULL,
            ended_at timestamptz,
            PRIMARY KEY (partner, reference)
        )
        """
    )
