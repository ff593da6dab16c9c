"""Store who has filed each case, and whether the city demands a verified identity."""

from alembic import op

revision = "0101"
down_revision = "0100"


def upgrade() -> None:
    # no foreign key, because the number is that of a case or of a joint case
    op.execute("CREATE TABLE case_filers (number text PRIMARY KEY, content bytea NOT NULL)")
    op.execute("ALTER TABLE city_versions ADD COLUMN verified_identity text")
