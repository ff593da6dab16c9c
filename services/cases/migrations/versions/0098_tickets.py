"""Add the queue of halls. A ticket has no foreign key to its draft, which is deleted when it is filed."""

from alembic import op

revision = "0098"
down_revision = "0097"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE hall_days (
            hall text, day date, version integer NOT NULL DEFAULT 1, numbers jsonb NOT NULL DEFAULT '{}',
            calls jsonb NOT NULL DEFAULT '{}', closed boolean NOT NULL DEFAULT false, PRIMARY KEY (hall, day)
        );
        CREATE TABLE tickets (
            id uuid PRIMARY KEY, hall text NOT NULL, line text NOT NULL, day date NOT NULL, state text NOT NULL,
            number text, starts_at timestamptz, code text UNIQUE, account text, item text, draft text,
            case_number text, priority boolean NOT NULL DEFAULT false, counter integer,
            calls integer NOT NULL DEFAULT 0, has_returned boolean NOT NULL DEFAULT false, booked_at timestamptz,
            arrived_at timestamptz, called_at timestamptz, serving_at timestamptz, ended_at timestamptz,
            machine_key text, revision integer NOT NULL DEFAULT 0, UNIQUE (hall, day, machine_key)
        );
        CREATE INDEX tickets_of_day ON tickets (hall, day, state);
        CREATE INDEX tickets_of_account ON tickets (account) WHERE account IS NOT NULL;
        CREATE UNIQUE INDEX tickets_one_booking ON tickets (account, hall, line) WHERE state = 'booked';
        CREATE TABLE counters (
            hall text, day date, number integer, clerk text NOT NULL, lines text[] NOT NULL, ticket uuid,
            PRIMARY KEY (hall, day, number), UNIQUE (hall, day, clerk)
        )
        """
    )
