"""Store whom each officer represents, so that colleagues cannot give them the cases of these people and companies."""

from alembic import op

revision = "0099"
down_revision = "0098"


def upgrade() -> None:
    op.execute("ALTER TABLE case_staff ADD COLUMN represents text NOT NULL DEFAULT ''")
