"""Add a table for the files that departments upload for their bulletins. Their bytes are in the gateway's store of
files."""

from alembic import op

revision = "0015"
down_revision = "0014"


def upgrade() -> None:
    # no reference to the bulletin: the row of a deleted one stays until the bytes are removed
    op.execute(
        """
        CREATE TABLE bulletin_files (
            id uuid PRIMARY KEY,
            bulletin uuid NOT NULL,
            name text NOT NULL,
            description text NOT NULL,
            begun_at timestamptz NOT NULL DEFAULT now(),
            part text,
            length bigint,
            media_type text,
            sha256 text,
            abandoned_at timestamptz,
            CHECK (num_nulls(part, length, media_type, sha256) IN (0, 4))
        )
        """
    )
    op.execute("CREATE INDEX bulletin_files_of_bulletin ON bulletin_files (bulletin)")
    op.execute(
        "CREATE INDEX bulletin_files_unused ON bulletin_files (begun_at) WHERE part IS NULL OR abandoned_at IS NOT NULL"
    )
