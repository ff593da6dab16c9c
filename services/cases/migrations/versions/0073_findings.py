"""Add the tables of what went wrong with cases, and of its sums.

The cases that exist are counted in the background, the newest first. `older` is the last one that was counted.
"""

from alembic import op

from chassis.messaging import event_history

revision = "0073"
down_revision = "0072"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE findings (
            number text NOT NULL,
            kind text NOT NULL,
            what text NOT NULL,
            month date NOT NULL,
            department text NOT NULL,
            region text NOT NULL,
            item text NOT NULL,
            version integer NOT NULL,
            days smallint NOT NULL,
            has_ended boolean NOT NULL,
            PRIMARY KEY (number, kind, what, month)
        );
        CREATE INDEX findings_listed ON findings (department, month, kind, item, what, number) WHERE kind <> 'filed';
        CREATE TABLE finding_figures (
            department text NOT NULL,
            month date NOT NULL,
            kind text NOT NULL,
            item text NOT NULL,
            what text NOT NULL,
            region text NOT NULL,
            version integer NOT NULL,
            days smallint NOT NULL,
            has_ended boolean NOT NULL,
            count integer NOT NULL,
            PRIMARY KEY (department, month, kind, item, what, region, version, days, has_ended) INCLUDE (count)
        );
        CREATE TABLE findings_counted (
            id boolean PRIMARY KEY DEFAULT true CHECK (id),
            position bigint NOT NULL,
            older text NOT NULL
        );
        """
    )
    # every case number is smaller than this one
    op.execute(f"INSERT INTO findings_counted (position, older) SELECT ({event_history.LAST_POSITION}), '99'")
