"""Adds two columns to the table of one-time codes. One says whether the person only claims that the address is theirs.
The other says where the request for the code was counted."""

from alembic import op

revision = "0035"
down_revision = "0034"


def upgrade() -> None:
    op.execute("ALTER TABLE one_time_codes ADD is_claim boolean, ADD asked_from text")
