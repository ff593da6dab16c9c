"""Save which case an officer is looking at, for some minutes, and add an index of the cases that each officer has
finished.

`sequence` is the version of the case that the officer was shown.
"""

from alembic import op

from chassis.tables import build_index

revision = "0048"
down_revision = "0047"


def upgrade() -> None:
    with op.get_context().autocommit_block():
        done = "event IN ('case.closed', 'case.not-accepted')"
        build_index(op, "case_history_done", f"case_history (actor_subject, at) WHERE {done}")
    op.execute(
        """
        CREATE TABLE case_reservations (
            number text PRIMARY KEY,
            sequence integer NOT NULL,
            officer text NOT NULL,
            until timestamptz NOT NULL
        )
        """
    )
    op.execute("CREATE INDEX case_reservations_of_officer ON case_reservations (officer)")
