"""Give places a township and an address, and let two entries of one place be merged."""

from alembic import op

revision = "0044"
down_revision = "0043"


def upgrade() -> None:
    op.execute(
        "ALTER TABLE places ADD COLUMN township_name text NOT NULL DEFAULT '',"
        " ADD COLUMN address text NOT NULL DEFAULT '', ADD COLUMN merged_into text REFERENCES places (id)"
    )
    op.execute("CREATE INDEX places_merged ON places (merged_into) WHERE merged_into IS NOT NULL")
    op.execute("ALTER TABLE anonymous_ratings ADD COLUMN batch_month date")
