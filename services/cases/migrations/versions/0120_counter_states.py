"""Add the state of counters, the measured length of visits, and paired kiosks."""

from alembic import op

revision = "0120"
down_revision = "0119"


def upgrade() -> None:
    op.execute(
        """
        ALTER TABLE hall_days ADD COLUMN visits jsonb NOT NULL DEFAULT '{}';
        ALTER TABLE counters ADD COLUMN state text NOT NULL DEFAULT 'open',
            ADD COLUMN active_at timestamptz NOT NULL DEFAULT now();
        ALTER TABLE tickets ADD COLUMN counter_label text, ADD COLUMN recalled_at timestamptz;
        CREATE TABLE kiosks (
            hall text, device text, first_used_at timestamptz NOT NULL, last_used_at timestamptz NOT NULL,
            revoked_at timestamptz, PRIMARY KEY (hall, device)
        )
        """
    )
