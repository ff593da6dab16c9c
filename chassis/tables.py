"""Creates the tables that the shared code needs. Each service calls these functions in its migrations, and has the
tables in its own database."""

from __future__ import annotations

from collections.abc import Collection
from datetime import UTC, datetime
from pathlib import Path
from typing import Any, Protocol

from sqlalchemy import text

from chassis.messaging import event_history

CREATE_CONVERSIONS = """
    CREATE TABLE IF NOT EXISTS conversions (
        name text PRIMARY KEY,
        cursor text NOT NULL DEFAULT '',
        converted bigint NOT NULL DEFAULT 0,
        unreadable bigint NOT NULL DEFAULT 0,
        finished_at timestamptz
    )
"""
"""`onehall upgrade` runs this, too, because it records that it has begun before the first migration."""


class Operations(Protocol):
    """The methods of `alembic.op` that this module uses."""

    def execute(self, sqltext: str) -> None: ...

    def get_bind(self) -> Any: ...


def build_index(op: Operations, name: str, definition: str) -> None:
    """Build an index while others write to its table. This works only in an `autocommit_block`. If an earlier attempt
    was interrupted, its invalid index is replaced."""
    found = text("SELECT indisvalid FROM pg_index WHERE indexrelid = to_regclass(:name)")
    if not op.get_bind().scalar(found, {"name": name}):
        op.execute(f"DROP INDEX CONCURRENTLY IF EXISTS {name}")
        op.execute(f"CREATE INDEX CONCURRENTLY {name} ON {definition}")


def run_script(op: Operations, migration: str) -> None:
    """Run the SQL file that belongs to a migration: the one beside it with the same name. `migration` is the
    migration's `__file__`."""
    # send the file as it is, because colons and percent signs in it are no parameters
    cursor = op.get_bind().connection.cursor()
    cursor.execute(Path(migration).with_suffix(".sql").read_text(encoding="utf-8"))


def request_conversions(op: Operations, *names: str) -> None:
    """Have `onehall upgrade` run these conversions (`cli.upgrade`). No process works until they have finished. This
    never reaches a new database, which is created without migrations."""
    for name in names:
        op.get_bind().execute(text("DELETE FROM conversions WHERE name = :name"), {"name": name})
        op.get_bind().execute(text("INSERT INTO conversions (name) VALUES (:name)"), {"name": name})


def wake_on_insert(op: Operations, *tables: str) -> None:
    """Add triggers to these tables, so that new rows wake the timers that wait for them
    (`chassis.runtime.timer_wakeup`)."""
    op.execute(
        """
        CREATE FUNCTION wake() RETURNS trigger LANGUAGE plpgsql AS
        $$ BEGIN PERFORM pg_notify(TG_TABLE_NAME, ''); RETURN NULL; END $$
        """
    )
    for table in tables:
        op.execute(f"CREATE TRIGGER wake AFTER INSERT ON {table} FOR EACH STATEMENT EXECUTE FUNCTION wake()")


def create_outbox(op: Operations) -> None:
    """Create the outbox, the table of events that are to be published. An event gets a `position` when the broker has
    confirmed it, and stays in the table as history.

    Two names end with 1, as in existing databases. So migrations find the same names everywhere.
    """
    op.execute(
        """
        CREATE TABLE outbox (
            id bigint GENERATED ALWAYS AS IDENTITY (SEQUENCE NAME outbox_id_seq1),
            event_id uuid NOT NULL,
            subject text NOT NULL,
            sequence bigint NOT NULL CONSTRAINT outbox_sequence_check1 CHECK (sequence > 0),
            routing_key text NOT NULL,
            body text NOT NULL,
            created_at timestamptz NOT NULL DEFAULT now(),
            position bigint,
            other_keys text[]
        ) PARTITION BY RANGE (created_at)
        """
    )
    # the relay reads only unsent rows, so its speed does not depend on the length of the history
    op.execute("CREATE INDEX outbox_unsent ON outbox (id) WHERE position IS NULL")
    for statement in event_history.first_partitions(datetime.now(UTC).date()):
        op.execute(statement)
    op.execute(
        """
        CREATE FUNCTION notify_outbox() RETURNS trigger LANGUAGE plpgsql AS
        $$ BEGIN PERFORM pg_notify('outbox', ''); RETURN NULL; END $$
        """
    )
    op.execute(
        "CREATE TRIGGER outbox_inserted AFTER INSERT ON outbox FOR EACH STATEMENT EXECUTE FUNCTION notify_outbox()"
    )
    # the position up to which the history was dropped. New positions continue from there, even if no row is left
    op.execute("CREATE TABLE history (dropped bigint NOT NULL)")
    op.execute("INSERT INTO history VALUES (0)")


def create_replays(op: Operations) -> None:
    """Create the tables for the relay, the process that publishes events: the parts of the history that it has to send
    again, and the state of each queue when it was last seen complete.

    At that time all events up to `position` had arrived in the queue, and `waiting` messages were in it or with a
    consumer. The events up to `handled` were done, except the last `except_last` of them.
    """
    op.execute(
        """
        CREATE TABLE replays (
            id uuid PRIMARY KEY DEFAULT gen_random_uuid(),
            queue text NOT NULL,
            position bigint NOT NULL CHECK (position >= 0),
            until bigint,
            is_repeat boolean NOT NULL DEFAULT false,
            reason text NOT NULL,
            requested_at timestamptz NOT NULL DEFAULT now(),
            finished_at timestamptz,
            CHECK (is_repeat = (until IS NOT NULL))
        )
        """
    )
    op.execute("CREATE INDEX replays_open ON replays (requested_at) WHERE finished_at IS NULL")
    op.execute(
        """
        CREATE TABLE queue_positions (
            queue text PRIMARY KEY,
            position bigint NOT NULL,
            waiting bigint NOT NULL,
            looked_at timestamptz NOT NULL,
            handled bigint NOT NULL DEFAULT 0,
            except_last bigint NOT NULL DEFAULT 0
        )
        """
    )


def create_dead_letters(op: Operations) -> None:
    """Create the relay's table of queues that have dead letters. The events up to `handled` were done, except the last
    `except_last` of them and those at `positions`, which are the dead letters.

    `are_lost` says that the dead letters are no longer in their queue, and have to be sent again.
    """
    op.execute(
        """
        CREATE TABLE queue_dead_letters (
            queue text PRIMARY KEY,
            handled bigint NOT NULL,
            except_last bigint NOT NULL,
            positions bigint[] NOT NULL,
            are_lost boolean NOT NULL DEFAULT false
        )
        """
    )


def create_queue_requests(op: Operations) -> None:
    """Create the table of what the relay is asked to do with a queue (`chassis.messaging.queue_repair_requests`).
    `events` are the ids of dead letters, or null for all. `body` is an event to be sent."""
    op.execute(
        """
        CREATE TABLE queue_requests (
            id uuid PRIMARY KEY DEFAULT gen_random_uuid(),
            queue text NOT NULL,
            action text NOT NULL CHECK (action IN ('retry', 'drop', 'send')),
            events text[],
            body text CHECK ((action = 'send') = (body IS NOT NULL)),
            requested_at timestamptz NOT NULL DEFAULT now(),
            finished_at timestamptz,
            done bigint NOT NULL DEFAULT 0
        )
        """
    )
    op.execute("CREATE INDEX queue_requests_open ON queue_requests (requested_at) WHERE finished_at IS NULL")


def create_dead_letter_listings(op: Operations) -> None:
    """Create the table with the last listing of each queue's dead letters. `requested_at` is set while an operator
    waits for a new one. `letters` describes the first of the `total` dead letters.

    A listing is no action in `queue_requests`, because it changes nothing.
    """
    op.execute(
        """
        CREATE TABLE dead_letter_listings (
            queue text PRIMARY KEY,
            requested_at timestamptz,
            listed_at timestamptz,
            total bigint NOT NULL DEFAULT 0,
            letters jsonb NOT NULL DEFAULT '[]'
        )
        """
    )


def create_changes(op: Operations) -> None:
    """Create the tables that say what was changed, and with which settings each process last started
    (`chassis.db.change_log`)."""
    op.execute(
        """
        CREATE TABLE changes (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            at timestamptz NOT NULL DEFAULT now(),
            kind text NOT NULL,
            name text NOT NULL,
            what text NOT NULL,
            changed_by text
        )
        """
    )
    op.execute("CREATE INDEX changes_at ON changes (at)")
    op.execute("CREATE TABLE process_starts (process text PRIMARY KEY, commit text NOT NULL, settings jsonb NOT NULL)")


def create_event_types(op: Operations) -> None:
    """Only migrations know this table: the last of them drops it."""
    op.execute("CREATE TABLE event_types (type text PRIMARY KEY, after bigint)")


def create_inbox(op: Operations) -> None:
    """Create the tables of `chassis.messaging.inbox`: how far the events of each subject were handled, and which events
    wait for an earlier one."""
    op.execute(
        """
        CREATE TABLE inbox_cursor (
            source text NOT NULL,
            subject text NOT NULL,
            sequence bigint NOT NULL,
            PRIMARY KEY (source, subject)
        )
        """
    )
    op.execute(
        """
        CREATE TABLE inbox_parked (
            source text NOT NULL,
            subject text NOT NULL,
            sequence bigint NOT NULL,
            body text NOT NULL,
            parked_at timestamptz NOT NULL DEFAULT now(),
            PRIMARY KEY (source, subject, sequence)
        )
        """
    )


def add_event_to_inbox_cursor(op: Operations) -> None:
    """Let a cursor name the event that has moved it."""
    op.execute("ALTER TABLE inbox_cursor ADD COLUMN event_id text, ADD COLUMN event_sequence bigint")


def drop_event_sequence(op: Operations) -> None:
    """Forget the ids that belong to an earlier event than their cursor. The others need no sequence of their own."""
    op.execute("UPDATE inbox_cursor SET event_id = NULL WHERE event_sequence <> sequence")
    op.execute("ALTER TABLE inbox_cursor DROP COLUMN event_sequence")


def delete_outdated_dead_letters(op: Operations) -> None:
    """Delete the relay's marks with dead letters that a later mark without any has overtaken."""
    op.execute(
        "DELETE FROM queue_dead_letters AS dead USING queue_positions AS known"
        " WHERE dead.queue = known.queue AND dead.handled < known.handled"
    )


def create_inbox_conflicts(op: Operations) -> None:
    """Create the table of sequences that a publisher has given twice (`chassis.messaging.inbox`)."""
    op.execute(
        """
        CREATE TABLE inbox_conflicts (
            source text NOT NULL,
            subject text NOT NULL,
            sequence bigint NOT NULL,
            noticed_at timestamptz NOT NULL DEFAULT now(),
            PRIMARY KEY (source, subject, sequence)
        )
        """
    )


def create_recently(op: Operations) -> None:
    """Create the deduplication table, of what was done a short while ago (`chassis.db.cooldown_keys`)."""
    op.execute("CREATE TABLE recently (key bytea PRIMARY KEY, until timestamptz NOT NULL)")


def create_schedule(op: Operations) -> None:
    """Create the table of scheduled events: work that has to happen at a certain time (`chassis.db.job_scheduler`).
    A row is deleted after its work was done. After a failure, its `next_at` is later."""
    op.execute(
        """
        CREATE TABLE schedule (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            name text NOT NULL,
            key text NOT NULL,
            due_at timestamptz NOT NULL,
            next_at timestamptz NOT NULL,
            attempts integer NOT NULL DEFAULT 0,
            data text NOT NULL,
            traceparent text,
            correlation_id text,
            UNIQUE (name, key)
        )
        """
    )
    op.execute("CREATE INDEX schedule_next ON schedule (name, next_at)")
    op.execute("CREATE INDEX schedule_overdue ON schedule (name, due_at)")


def create_staff_posts(op: Operations) -> None:
    """Create the table of the posts of staff, as the service `identity` reports them (`chassis.domain.staff_posts`)."""
    op.execute(
        """
        CREATE TABLE staff_posts (
            account text PRIMARY KEY,
            roles text[] NOT NULL,
            department text,
            hall text,
            changed_at timestamptz NOT NULL,
            left_at timestamptz
        )
        """
    )


def create_city_copy(op: Operations) -> None:
    """Create the table of the city's directory and site settings, as `cases` announces them
    (`chassis.domain.city_replica`)."""
    op.execute(
        """
        CREATE TABLE city_copy (
            edition bigint NOT NULL,
            part integer NOT NULL,
            parts integer NOT NULL,
            content text NOT NULL,
            PRIMARY KEY (edition, part)
        )
        """
    )


def create_calendar_revision(op: Operations) -> None:
    """Create the table that says which calendar of working days is in force
    (`chassis.domain.deadline_recalculation`)."""
    op.execute(
        """
        CREATE TABLE calendar_in_force (
            id boolean PRIMARY KEY DEFAULT true CHECK (id),
            revision integer NOT NULL,
            digest text NOT NULL
        )
        """
    )
    op.execute("INSERT INTO calendar_in_force (revision, digest) VALUES (0, '')")


def build_index_of_limits(op: Operations, limits: Collection[str]) -> None:
    """Build an index of scheduled events by the revision of the calendar that was used to calculate their time.
    `limits` are the names of these events. This works only in an `autocommit_block`."""
    names = ", ".join(f"'{name}'" for name in limits)
    revision = "coalesce((data::jsonb ->> 'calendar')::integer, 0)"
    build_index(op, "schedule_calendar", f"schedule (name, ({revision})) WHERE name IN ({names})")


def create_rate_limits(op: Operations) -> None:
    """Create the table that counts attempts for rate limits (`chassis.db.rate_limits`). If somebody has all their
    attempts again, no row is needed for them."""
    op.execute(
        """
        CREATE TABLE rate_limits (
            rule text NOT NULL,
            key_hash text NOT NULL,
            full_at timestamptz NOT NULL,
            PRIMARY KEY (rule, key_hash)
        )
        """
    )
    op.execute("CREATE INDEX rate_limits_full ON rate_limits (full_at)")
