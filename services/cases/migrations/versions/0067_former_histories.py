"""Let the history of a case begin before its first event here, for cases that another system had before.

Their older entries count down from 0.
"""

from alembic import op

revision = "0067"
down_revision = "0066"


def upgrade() -> None:
    op.execute("ALTER TABLE case_history DROP CONSTRAINT case_history_sequence_check")
