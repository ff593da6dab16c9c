"""Keep figures as sums that statistics only have to read: events, durations of decisions, and open cases.

Replicas of the previous release count into `region_figures` until they are replaced. How far they have counted the
history of events is saved separately.
"""

from alembic import op

revision = "0041"
down_revision = "0040"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE event_figures (
            department text NOT NULL,
            month date NOT NULL,
            region text NOT NULL,
            item text NOT NULL,
            channel text NOT NULL,
            event text NOT NULL,
            count integer NOT NULL,
            PRIMARY KEY (department, month, region, item, channel, event) INCLUDE (count)
        );
        CREATE TABLE decision_figures (
            department text NOT NULL,
            month date NOT NULL,
            region text NOT NULL,
            item text NOT NULL,
            days smallint NOT NULL,
            kept smallint NOT NULL,
            count integer NOT NULL,
            PRIMARY KEY (department, month, region, item, days, kept) INCLUDE (count)
        );
        CREATE TABLE figures_counted (
            id boolean PRIMARY KEY DEFAULT true CHECK (id),
            position bigint NOT NULL
        );
        CREATE TABLE open_figures (
            department text NOT NULL,
            region text NOT NULL,
            item text NOT NULL,
            status text NOT NULL,
            due text NOT NULL,
            count integer NOT NULL,
            PRIMARY KEY (department, region, item, status, due) INCLUDE (count)
        );
        CREATE TABLE open_figures_counted (
            id boolean PRIMARY KEY DEFAULT true CHECK (id),
            at timestamptz NOT NULL
        );
        INSERT INTO open_figures_counted (at) VALUES ('-infinity');
        """
    )
    # lock the row that counting processes lock, so that the copied sums belong to the copied position
    op.execute("INSERT INTO figures_counted (position) SELECT position FROM region_figures_counted FOR UPDATE")
    op.execute(
        """
        INSERT INTO event_figures SELECT department, month, region, item, channel, event, sum(count)
        FROM region_figures GROUP BY 1, 2, 3, 4, 5, 6;
        INSERT INTO decision_figures SELECT department, month, region, item, days, kept, sum(count)
        FROM region_figures WHERE days >= 0 GROUP BY 1, 2, 3, 4, 5, 6;
        """
    )
