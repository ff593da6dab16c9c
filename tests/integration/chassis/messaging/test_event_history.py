"""Retention of the event history: the outbox has a partition for each month, and drops old ones. This never blocks
anybody who writes."""

import uuid
from contextlib import closing, contextmanager
from datetime import UTC, datetime

import psycopg2
import pytest

from chassis.messaging import event_history
from chassis.relay.retention import Retention
from tests.support.servers.processes import running, wait_until

RELAY = ["chassis.relay", "rating"]

UNPUBLISHED = "SELECT count(*) FROM outbox WHERE position IS NULL"
OPEN_REPLAYS = "SELECT count(*) FROM replays WHERE finished_at IS NULL"


@pytest.fixture
def cursor(servers):
    with closing(psycopg2.connect(servers.environment["ONEHALL_RATING_DATABASE_URL"])) as connection:
        connection.autocommit = True
        yield connection.cursor()


def partitions(cursor):
    cursor.execute("SELECT inhrelid::regclass::text FROM pg_inherits WHERE inhparent = 'outbox'::regclass")
    return {name for (name,) in cursor}


def this_month():
    """Return the first day of the present month. It is not a constant, because a new month may begin while the tests
    run."""
    return datetime.now(UTC).date().replace(day=1)


def make_old_month(cursor, month):
    for statement in event_history.make_partition(month):
        cursor.execute(statement)


def file(cursor, month, count=1):
    """Add events to the outbox that were saved in this month and not published yet."""
    cursor.execute(
        "INSERT INTO outbox (event_id, subject, sequence, routing_key, body, created_at)"
        " SELECT gen_random_uuid(), %s || number, 1, 'rating.invited.a.b.c.d', '{}', %s"
        " FROM generate_series(1, %s) AS number",
        (uuid.uuid4().hex, f"{month} 12:00+00", count),
    )


def fetch(cursor, statement):
    cursor.execute(statement)
    return cursor.fetchone()[0]


def all_is_published(cursor):
    return fetch(cursor, UNPUBLISHED) == 0


def last_position(cursor):
    return fetch(cursor, event_history.LAST_POSITION)


def test_partitions_for_future_months_are_created(servers, cursor):
    last = event_history.partition(event_history.after(this_month(), event_history.MONTHS_AHEAD))
    cursor.execute(f"DROP TABLE IF EXISTS {last}")
    with running(RELAY, servers.environment):
        wait_until("the month is made", lambda: last in partitions(cursor))


@pytest.mark.slow
def test_a_month_beyond_retention_is_published_then_dropped_and_positions_continue(servers, cursor):
    month = event_history.after(this_month(), -7)
    before = last_position(cursor) + fetch(cursor, UNPUBLISHED)
    make_old_month(cursor, month)
    file(cursor, month, 3)
    with running(RELAY, servers.environment):
        wait_until("it is published", lambda: all_is_published(cursor))
        wait_until("no queue waits for it", lambda: fetch(cursor, OPEN_REPLAYS) == 0)
    with running(RELAY, servers.environment, ONEHALL_HISTORY_MONTHS="6"):
        wait_until("it is dropped", lambda: event_history.partition(month) not in partitions(cursor))
        assert fetch(cursor, "SELECT dropped FROM history") == before + 3
        file(cursor, this_month())
        wait_until("it is published", lambda: all_is_published(cursor))
    assert last_position(cursor) == before + 4


def test_an_old_month_with_an_event_that_is_not_published_is_kept(servers, cursor):
    month = event_history.after(this_month(), -9)
    make_old_month(cursor, month)
    file(cursor, month)
    Retention(servers.environment["ONEHALL_RATING_DATABASE_URL"], months=6).maintain()
    assert event_history.partition(month) in partitions(cursor)


def test_replays_that_finished_long_ago_are_pruned(servers, cursor):
    queue = f"q{uuid.uuid4().hex}"
    cursor.execute(
        "INSERT INTO replays (queue, position, reason, requested_at, finished_at) SELECT %s, 0, 'test',"
        " now() - interval '100 days', now() - days * interval '1 day' FROM unnest(%s) AS days",
        (queue, [91, 89, None]),
    )
    Retention(servers.environment["ONEHALL_RATING_DATABASE_URL"], months=None).maintain()
    cursor.execute("DELETE FROM replays WHERE queue = %s RETURNING now() - finished_at < interval '90 days'", (queue,))
    assert sorted(cursor.fetchall(), key=str) == [(None,), (True,)]


def test_old_requests_and_listings_of_dead_letters_are_pruned(servers, cursor):
    cursor.execute(
        "INSERT INTO queue_requests (queue, action, finished_at)"
        " VALUES ('old', 'retry', now() - interval '91 days'), ('new', 'retry', now()), ('open', 'retry', NULL);"
        "INSERT INTO dead_letter_listings (queue, listed_at, requested_at) VALUES ('new', now(), NULL),"
        " ('old', now() - interval '25 hours', NULL), ('open', now() - interval '25 hours', now())"
    )
    Retention(servers.environment["ONEHALL_RATING_DATABASE_URL"], months=None).prune_requests()
    for left in ("DELETE FROM queue_requests RETURNING queue", "DELETE FROM dead_letter_listings RETURNING queue"):
        cursor.execute(left)
        assert sorted(cursor.fetchall()) == [("new",), ("open",)]


@pytest.mark.slow
def test_without_a_setting_everything_is_kept(servers, cursor):
    month = event_history.after(this_month(), -8)
    make_old_month(cursor, month)
    file(cursor, month)
    with running(RELAY, servers.environment):
        wait_until("it is published", lambda: all_is_published(cursor))
    with running(RELAY, servers.environment) as relay:
        file(cursor, this_month())
        wait_until("it leads", lambda: all_is_published(cursor))
        assert relay.poll() is None
    assert event_history.partition(month) in partitions(cursor)


def test_a_partition_is_created_while_a_writing_transaction_is_open(servers, cursor):
    """A partition can be attached while other transactions write."""
    last = event_history.partition(event_history.after(this_month(), event_history.MONTHS_AHEAD))
    cursor.execute(f"DROP TABLE IF EXISTS {last}")
    with writing(servers), running(RELAY, servers.environment):
        wait_until("the month is made", lambda: last in partitions(cursor))


@contextmanager
def writing(servers):
    """Keep a transaction open during the block. It has added an event to the outbox, and is rolled back at the end."""
    with closing(psycopg2.connect(servers.environment["ONEHALL_RATING_DATABASE_URL"])) as connection:
        file(connection.cursor(), this_month())
        yield
        connection.rollback()


def test_a_duplicate_event_in_the_same_month_is_refused(cursor):
    file(cursor, this_month())
    with pytest.raises(psycopg2.errors.UniqueViolation):
        cursor.execute(
            "INSERT INTO outbox (event_id, subject, sequence, routing_key, body, created_at)"
            " SELECT gen_random_uuid(), subject, sequence, routing_key, body, created_at FROM outbox"
            " ORDER BY id DESC LIMIT 1"
        )
    cursor.execute("DELETE FROM outbox WHERE position IS NULL")
