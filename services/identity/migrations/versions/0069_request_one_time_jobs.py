"""Request the conversions for which the service had timers and scheduled jobs until release 1.0.

Any of them may be unfinished, whichever release has stored the data.
"""

from alembic import op

from chassis.tables import request_conversions

revision = "0069"
down_revision = "0068"


def upgrade() -> None:
    op.execute("DELETE FROM schedule WHERE name = 'upgrade-finished'")
    request_conversions(op, "announce-companies")
    request_conversions(op, "review-guardianships")
