"""Index revoked results by their service, so that one among a holder's thousands is found without reading the rest."""

from alembic import op

from chassis.tables import build_index

revision = "0145"
down_revision = "0144"


def upgrade() -> None:
    with op.get_context().autocommit_block():
        build_index(op, "results_revoked", "results (item, number) WHERE status = 'revoked'")
