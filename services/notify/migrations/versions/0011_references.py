"""Add an index to find a message by the id that a provider gave to it. The provider's reports name this id."""

from alembic import op

from chassis.tables import build_index

revision = "0011"
down_revision = "0010"


def upgrade() -> None:
    with op.get_context().autocommit_block():
        build_index(op, "deliveries_of_reference", "deliveries (reference, provider) WHERE reference IS NOT NULL")
