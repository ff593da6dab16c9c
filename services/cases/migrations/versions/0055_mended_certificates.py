"""Give people back what they lost with renewed certificates: days of the old one, and the old one itself if its renewal
was taken back by mistake or for a review.

`onehall doctor` lists what an officer has to look at.
"""

from alembic import op

from chassis.tables import run_script

revision = "0055"
down_revision = "0054"


def upgrade() -> None:
    run_script(op, __file__)
