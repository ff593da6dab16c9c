"""Drop the table that told a relay which events a relay of the previous release had published to no queue."""

from alembic import op

revision = "0178"
down_revision = "0177"


def upgrade() -> None:
    op.execute("DROP TABLE event_types")
