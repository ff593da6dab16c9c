"""Add the offices that have work and no officer, so that each is reported once."""

from alembic import op

revision = "0035"
down_revision = "0034"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE unstaffed_offices (
            department text NOT NULL,
            region text NOT NULL,
            since timestamptz NOT NULL,
            is_reported boolean NOT NULL DEFAULT false,
            PRIMARY KEY (department, region)
        )
        """
    )
