"""Add the successors of closed departments and offices, and of services that have moved."""

from alembic import op

revision = "0115"
down_revision = "0114"


def upgrade() -> None:
    # an empty `region` or `item` means all of them
    op.execute(
        """
        CREATE TABLE successors (
            department text NOT NULL,
            region text NOT NULL,
            item text NOT NULL,
            successor text NOT NULL,
            successor_name jsonb,
            PRIMARY KEY (department, region, item)
        )
        """
    )
