"""Count again what went wrong with all cases.

A document that staff had only seen on paper was counted as handed in and not accepted. The cases are counted in the
background, the newest first, and only what has become different is written.
"""

from alembic import op

revision = "0078"
down_revision = "0077"


def upgrade() -> None:
    # every case number is smaller than this one
    op.execute("UPDATE findings_counted SET older = '99'")
