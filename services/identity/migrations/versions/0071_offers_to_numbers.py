"""Let the offer of a mandate wait for somebody who has no account yet."""

from alembic import op

revision = "0071"
down_revision = "0070"


def upgrade() -> None:
    op.execute("ALTER TABLE mandates ADD COLUMN named_index bytea")
    op.execute("CREATE INDEX mandates_of_named ON mandates (named_index) WHERE named_index IS NOT NULL")
