"""Store since when the seal service refuses a seal."""

from alembic import op

revision = "0184"
down_revision = "0183"


def upgrade() -> None:
    op.execute("ALTER TABLE result_seals ADD refused_since timestamptz")
    op.execute("ALTER TABLE proof_seals ADD refused_since timestamptz")
