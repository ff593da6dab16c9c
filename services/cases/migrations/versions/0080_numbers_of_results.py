"""Find results by the numbers that they print, and list those that an officer has to review."""

from alembic import op

from chassis.tables import build_index

revision = "0080"
down_revision = "0079"


def upgrade() -> None:
    # null marks a result of a previous release, which `cases` reads in the background
    op.execute("ALTER TABLE results ADD COLUMN IF NOT EXISTS number_hashes text[]")
    # `other` is the result with the same number, or else the result itself.
    # There are no foreign keys, because checking them could wait for a decision that is waiting for the reader
    op.execute(
        """
        CREATE TABLE IF NOT EXISTS results_to_review (
            result uuid,
            reason text,
            other uuid,
            found_at timestamptz NOT NULL,
            PRIMARY KEY (reason, result, other)
        )
        """
    )
    # how far the stored results of an item were compared in its unique `fields`; `after` is null when all were
    op.execute("CREATE TABLE IF NOT EXISTS unique_checks (item text PRIMARY KEY, fields text NOT NULL, after text)")
    with op.get_context().autocommit_block():
        build_index(op, "results_unread", "results (id) WHERE number_hashes IS NULL AND decision = 'approved'")
        build_index(
            op,
            "results_numbers",
            "results USING gin (number_hashes) WITH (fastupdate = off) WHERE number_hashes <> '{}'",
        )
