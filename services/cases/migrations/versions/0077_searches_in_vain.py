"""Add the table of what people have searched for in vain."""

from alembic import op

revision = "0077"
down_revision = "0076"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE searches_in_vain (
            is_masked boolean NOT NULL,
            since date NOT NULL,
            department text NOT NULL,
            words text NOT NULL,
            count bigint NOT NULL,
            PRIMARY KEY (is_masked, since, department, words)
        );
        """
    )
