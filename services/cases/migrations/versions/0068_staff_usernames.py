"""Keep the names by which officers sign in. They tell colleagues apart who have the same name."""

from alembic import op

revision = "0068"
down_revision = "0067"


def upgrade() -> None:
    op.execute("ALTER TABLE case_staff ADD COLUMN username text")
