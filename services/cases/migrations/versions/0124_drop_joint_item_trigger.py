"""Drop the trigger that has completed the parts which replicas of release 0.5 filed."""

from alembic import op

revision = "0124"
down_revision = "0123"


def upgrade() -> None:
    op.execute("DROP FUNCTION IF EXISTS fill_joint_item CASCADE")
