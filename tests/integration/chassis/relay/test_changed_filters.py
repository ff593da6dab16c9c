"""A subscription gets another filter. Exactly one of the two filters decides about each event, even if processes die.
Each event comes once and in order."""

from contextlib import closing

import pytest
from sqlalchemy import text

from chassis.relay.management_api import Management
from onehall.contracts import topology
from tests.support.messaging.subscriptions import Subscription, Writer
from tests.support.servers.processes import Failpoint, kill, running, wait_until

RELAY = ["chassis.relay", "cases"]
SUBMITTED, ACCEPTED = "case.submitted", "case.accepted"

pytestmark = [pytest.mark.slow, pytest.mark.no_retry]


@pytest.fixture
def subscription(cases_database, amqp_uri):
    """A subscription that only gets submitted cases."""
    subscription = Subscription(cases_database, amqp_uri)
    subscription.queue = topology.subscription_queue(
        subscription.department, "cases", [f"{SUBMITTED}.{subscription.department}.*.*.*"]
    )
    yield subscription
    subscription.close()


@pytest.fixture
def published(cases_database, subscription):
    """A function that returns the department's published events in the order of the history. Each is a pair: its id and
    its type."""

    def read():
        statement = text(
            "SELECT event_id::text, substring(routing_key from '^[^.]+[.][^.]+') FROM outbox"
            " WHERE routing_key LIKE :key AND position IS NOT NULL ORDER BY position"
        )
        with cases_database.transaction() as session:
            return [tuple(row) for row in session.execute(statement, {"key": f"%.{subscription.department}.%"})]

    return read


def bound(servers, amqp_uri, subscription):
    """Return the types of events that the broker puts into the queue of this subscription."""
    with closing(Management(servers.environment["ONEHALL_BROKER_MANAGEMENT_URL"], amqp_uri)) as management:
        bindings = management.poll().bindings
    ours = [key for source, queue, key in bindings if (source, queue) == ("cases.events", subscription.queue.name)]
    return sorted(topology.type_of(key).partition(f".{subscription.department}")[0] for key in ours)


def deduplicated(ids):
    return list(dict.fromkeys(ids))


def expected_ids(events, *changes):
    """Return the ids of the events that should arrive if the filter is changed several times. It lets through one of
    two types, and each change switches to the other one. `changes` are the indexes of the first event after each
    change."""
    types = [SUBMITTED, ACCEPTED] * len(changes)
    return [id_ for at, (id_, type_) in enumerate(events) if type_ == types[sum(at >= change for change in changes)]]


def test_unpublished_events_committed_before_a_change_obey_the_previous_filter(
    servers, amqp_uri, subscription, published
):
    with running(RELAY, servers.environment):
        subscription.go_live()
    for change in (ACCEPTED, SUBMITTED, ACCEPTED):
        subscription.file_both()
        subscription.change(change)
    subscription.file_both()
    with running(RELAY, servers.environment):
        wait_until("all is published", lambda: len(published()) == 8)
        wait_until("each obeys its filter", lambda: subscription.take() == expected_ids(published(), 2, 4, 6))
        assert bound(servers, amqp_uri, subscription) == [ACCEPTED]


def test_a_relay_killed_while_it_changes_the_bindings_leaves_no_gap(
    servers, amqp_uri, subscription, published, tmp_path
):
    failpoint = Failpoint("filter.bound", tmp_path)
    with running(RELAY, servers.environment, **failpoint.environment) as relay:
        subscription.go_live()
        subscription.file_both()
        subscription.change(ACCEPTED)
        failpoint.wait()
        subscription.file_both()
        kill(relay)
    with running(RELAY, servers.environment):
        wait_until("all is published", lambda: len(published()) == 4)
        wait_until("each obeys its filter", lambda: subscription.take() == expected_ids(published(), 2))
        assert bound(servers, amqp_uri, subscription) == [ACCEPTED]


def test_a_filter_change_of_a_removed_subscription_does_not_block_publishing(
    servers, cases_database, subscription, published
):
    subscription.begin_now()
    subscription.change(ACCEPTED)
    with cases_database.transaction() as session:
        # a relay of an older version, which does not know the changes, has removed the queue
        gone = (
            "UPDATE subscriptions SET ended_at = now(), end_reason = 'owner', removed_at = now() WHERE owner = :owner"
        )
        session.execute(text(gone), {"owner": subscription.department})
    with running(RELAY, servers.environment):
        subscription.file_both()
        wait_until("all is published", lambda: len(published()) == 2)


def test_a_filter_change_that_times_out_does_not_block_publishing(
    servers, amqp_uri, cases_database, subscription, published
):
    waits = text("SELECT count(*) FROM pg_locks WHERE relation = 'queue_positions'::regclass AND NOT granted")
    # the lock stops the relay at its next poll of the queues
    with running(["tests.support.messaging.short_hold_relay", "cases"], servers.environment):
        subscription.go_live()
        with cases_database.transaction() as session:
            session.execute(text("LOCK TABLE queue_positions IN EXCLUSIVE MODE"))
            wait_until("the relay cannot change bindings", lambda: session.execute(waits).scalar_one())
            subscription.change(ACCEPTED)
            subscription.file_both()
            wait_until("all is published", lambda: len(published()) == 2)
            assert bound(servers, amqp_uri, subscription) == [SUBMITTED]
        wait_until("the new filter holds", lambda: bound(servers, amqp_uri, subscription) == [ACCEPTED])
        wait_until("nothing is missing", lambda: {id_ for id_, _ in published()[1:]} <= set(subscription.take()))
        subscription.file_both()
        wait_until("all is published", lambda: len(published()) == 4)
        wait_until("it goes on", lambda: subscription.take()[-1:] == [published()[3][0]])


def test_a_range_replay_keeps_the_filter_it_was_requested_with(servers, subscription, published):
    with running(RELAY, servers.environment):
        subscription.go_live()
        for _ in range(5):
            subscription.file_both()
        wait_until("all is published", lambda: len(published()) == 10)
        live = expected_ids(published(), 10)
        wait_until("all is heard", lambda: subscription.take() == live)
        positions = subscription.positions()
    subscription.repeat(positions[0] - 1, positions[-1])
    subscription.change(ACCEPTED)
    with running(RELAY, servers.environment):
        wait_until("it comes again", lambda: subscription.take() == live * 2)
        subscription.repeat(positions[0] - 1, positions[-1])
        accepted = [id_ for id_, type_ in published() if type_ == ACCEPTED]
        wait_until("the next one obeys the new filter", lambda: subscription.take() == live * 2 + accepted)


def test_one_position_separates_both_filters_under_concurrent_writes(relay, servers, amqp_uri, subscription, published):
    writer = Writer(subscription, subscription.file_both)
    with writer.writing():
        subscription.go_live()
        subscription.take()
        heard_from = len(writer.filed)
        wait_until("some are filed before", lambda: len(writer.filed) > heard_from + 20)
        before = list(writer.filed)
        subscription.change(ACCEPTED)
        answered = len(writer.filed)
        wait_until("more is filed after", lambda: len(writer.filed) > answered + 40)
        writer.stop()
        wait_until("all is published", lambda: len(published()) == len(writer.filed))
        events = published()
        index_of = {id_: index for index, (id_, _) in enumerate(events)}
        types = dict(events)
        # either filter may decide about the events of the transaction that was open during the change
        first, last = index_of[before[-1]] + 1, index_of[writer.filed[answered + 2]]
        live = index_of[subscription.take()[0]]

        def is_whole():
            received = subscription.take()
            earlier = [index_of[id_] for id_ in received if types[id_] == SUBMITTED]
            later = [index_of[id_] for id_ in received if types[id_] == ACCEPTED]
            if not later:
                return False
            changes = range(max(first, earlier[-1] + 1), min(last, later[0]) + 1)
            return any(received == expected_ids(events[live:], change - live) for change in changes)

        wait_until("all is heard, once and in order", is_whole)
        assert bound(servers, amqp_uri, subscription) == [ACCEPTED]


def test_a_lost_queue_gets_unhandled_events_by_the_filter_of_their_time(relay, subscription, published):
    subscription.go_live()
    for _ in range(5):
        subscription.file_both()
    subscription.change(ACCEPTED)
    for _ in range(5):
        subscription.file_both()
    wait_until("all is published", lambda: len(published()) == 20)
    subscription.connection.channel().queue_delete(subscription.queue.name)
    wait_until("nothing is lost", lambda: deduplicated(subscription.take()) == expected_ids(published(), 10))


def test_a_replay_in_progress_finishes_with_the_previous_filter(servers, subscription, published):
    for _ in range(300):
        subscription.file_both()
    subscription.begin(0)
    subscription.change(ACCEPTED)
    with running(RELAY, servers.environment):
        subscription.file_both()
        wait_until("it is live", subscription.is_live)
        subscription.file_both()
        wait_until("all is published", lambda: len(published()) == 604)
        wait_until("each obeys its filter", lambda: subscription.take() == expected_ids(published(), 600))
