"""Add an index to find the invitation to rate that a reply answers, by the recipient of the invitation."""

from alembic import op

from chassis.tables import build_index

revision = "0017"
down_revision = "0016"


def upgrade() -> None:
    with op.get_context().autocommit_block():
        build_index(
            op,
            "deliveries_of_invitations",
            "deliveries (recipient, sent_at) WHERE event IN ('rating.invited', 'rating.reminded')",
        )
