"""Give places a kind and a switch for publication, and store the batches of their public ratings."""

from alembic import op

from chassis.tables import build_index

revision = "0034"
down_revision = "0033"


def upgrade() -> None:
    # one table is locked at a time, so this cannot deadlock with people's work
    with op.get_context().autocommit_block():
        # not `kind`, which would be ambiguous in a join of release 0.9
        op.execute(
            "ALTER TABLE places ADD COLUMN IF NOT EXISTS place_kind text,"
            " ADD COLUMN IF NOT EXISTS is_published boolean NOT NULL DEFAULT false"
        )
        op.execute("ALTER TABLE anonymous_ratings ADD COLUMN IF NOT EXISTS is_for_batch boolean NOT NULL DEFAULT false")
        build_index(op, "anonymous_ratings_of_place", "anonymous_ratings (place, month) WHERE place IS NOT NULL")
    op.execute(
        """
        CREATE TABLE place_batches (
            venue text NOT NULL REFERENCES places (id),
            first_month date NOT NULL,
            last_month date NOT NULL,
            good integer NOT NULL,
            bad integer NOT NULL,
            PRIMARY KEY (venue, last_month)
        )
        """
    )
