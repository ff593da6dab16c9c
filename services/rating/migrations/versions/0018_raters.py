"""Give each rating under a name to the applicant, also if it was given with the code of the case.

Only then they read what the department answers to a bad one.
"""

from alembic import op

from chassis.tables import run_script

revision = "0018"
down_revision = "0017"


def upgrade() -> None:
    run_script(op, __file__)
