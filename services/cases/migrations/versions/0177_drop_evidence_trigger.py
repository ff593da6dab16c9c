"""Drop the trigger that listed corrected cases for a recheck. A correction ends outdated evidence itself."""

from alembic import op

revision = "0177"
down_revision = "0176"


def upgrade() -> None:
    op.execute("DROP FUNCTION recheck_evidence CASCADE")
