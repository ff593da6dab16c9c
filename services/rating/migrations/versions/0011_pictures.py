"""Add a table for pictures in ratings and messages. Their bytes are in the gateway's file store."""

from alembic import op

revision = "0011"
down_revision = "0010"


def upgrade() -> None:
    # the table has no account, and no time once a picture is used, because an anonymous rating may have it; `matter` is
    # no foreign key, because a row stays until the bytes are removed
    op.execute(
        """
        CREATE TABLE pictures (
            id uuid PRIMARY KEY,
            begun_at timestamptz,
            part text,
            length bigint,
            sha256 text,
            matter text,
            entry integer,
            place smallint,
            is_unwanted boolean NOT NULL DEFAULT false,
            CHECK (num_nulls(part, length, sha256) IN (0, 3)),
            CHECK (num_nulls(matter, entry, place) IN (0, 3)),
            CHECK ((matter IS NULL) = (begun_at IS NOT NULL))
        )
        """
    )
    op.execute("CREATE INDEX pictures_of_matter ON pictures (matter) WHERE matter IS NOT NULL")
    op.execute("CREATE INDEX pictures_unused ON pictures (begun_at) WHERE begun_at IS NOT NULL OR is_unwanted")
