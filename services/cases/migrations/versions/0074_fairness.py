"""Add the sums that say who fares worse. All decisions that exist are counted in the background."""

from alembic import op

revision = "0074"
down_revision = "0073"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE fairness_figures (
            department text NOT NULL,
            month date NOT NULL,
            region text NOT NULL,
            item text NOT NULL,
            trait text NOT NULL,
            value text NOT NULL,
            decided bigint NOT NULL,
            corrected bigint NOT NULL,
            refused bigint NOT NULL,
            at_counter bigint NOT NULL,
            days bigint NOT NULL,
            PRIMARY KEY (department, month, region, item, trait, value)
        );
        CREATE TABLE fairness_counted (
            id boolean PRIMARY KEY DEFAULT true CHECK (id),
            position bigint NOT NULL
        );
        INSERT INTO fairness_counted (position) VALUES (0);
        """
    )
