"""Save where officers work and which messages and ratings are assigned to them, and with which version of the calendar
each time limit was calculated."""

from alembic import op

from chassis.tables import build_index, build_index_of_limits, create_calendar_revision, create_staff_posts

revision = "0014"
down_revision = "0013"


def upgrade() -> None:
    with op.get_context().autocommit_block():
        build_index(op, "matters_in_hand", "matters (handler, id) WHERE handler IS NOT NULL AND closed_at IS NULL")
        build_index_of_limits(op, ["message-limit", "rectification-limit", "message-silence"])
    create_staff_posts(op)
    create_calendar_revision(op)
