"""Let an operator mark a register as giving lists of documents."""

from alembic import op

revision = "0162"
down_revision = "0161"


def upgrade() -> None:
    op.execute("ALTER TABLE registries ADD COLUMN gives_lists boolean NOT NULL DEFAULT false")
