"""Event replay: the relay resends the history to new subscriptions, to lost queues, and on request."""

import json
from contextlib import closing

import pika
import pytest
from pika.exceptions import ChannelClosedByBroker
from sqlalchemy import text

from chassis.messaging import broker_topology
from chassis.messaging.dead_letters import DeadLetters, Filter
from chassis.relay.management_api import Management
from chassis.relay.replayer import BATCH, NEAR
from onehall.contracts import topology
from onehall.contracts.filters import EventFilter
from tests.harness.variants import long
from tests.support.messaging.subscriptions import Subscription, Writer, messages
from tests.support.servers.processes import Failpoint, kill, running, wait_until

pytestmark = pytest.mark.no_retry

RELAY = ["chassis.relay", "cases"]


@pytest.fixture
def subscription(cases_database, amqp_uri):
    subscription = Subscription(cases_database, amqp_uri)
    yield subscription
    subscription.close()


@pytest.fixture
def fast_relay(servers, shared_process):
    """A relay knows what a queue has handled only after 19 polls. At this scale they still span several of the broker's
    reports, which come twice a second."""
    shared_process.start(RELAY, servers.environment | {"ONEHALL_POLL_SCALE": "0.02"})
    return shared_process


def deduplicated(ids):
    """Return the ids without duplicates, in the order in which each came first."""
    return list(dict.fromkeys(ids))


def positions_of(subscription, count):
    """Wait until `count` events have their positions, and return these. The relay saves them only after the broker has
    confirmed the events for all queues, so a queue may deliver an event before."""
    wait_until("all have their positions", lambda: len(subscription.positions()) == count)
    return subscription.positions()


def require_in_order(subscription):
    """Check that the subscription has received the events of each case in their order. Duplicates are ignored, because
    consumers recognise them by their ids."""
    sequences = {}
    seen = set()
    for envelope in subscription.received:
        if envelope.id not in seen:
            assert envelope.sequence == sequences.get(envelope.subject, 0) + 1, envelope.subject
            sequences[envelope.subject] = envelope.sequence
            seen.add(envelope.id)


@pytest.mark.slow
def test_a_department_gets_a_passed_case_events_only_while_it_has_it_live_and_in_replay(relay, amqp_uri, subscription):
    other, both = (Subscription(subscription._database, amqp_uri) for _ in range(2))
    departments = (subscription.department, other.department)
    both.queue = topology.subscription_queue(both.department, "cases", EventFilter(departments=departments).patterns)
    with closing(other), closing(both):
        for each in (subscription, other, both):
            each.go_live()
        events = subscription.pass_case(other)
        wait_until("all is heard", lambda: subscription.take() == events and both.take() == events)
        positions = positions_of(subscription, len(events))
        assert other.take() == events[1:3], "the other department gets events only while it has the case"
        for each in (other, both):
            each.repeat(positions[0] - 1, positions[-1])
        wait_until("it is heard again", lambda: len(other.take()) == 4 and len(both.take()) == 8)
        assert (other.take(), both.take()) == (events[1:3] * 2, events * 2)
        assert all("BCC" not in headers for headers in other.headers)


@pytest.mark.slow
def test_a_subscription_that_starts_now_gets_no_older_events(relay, subscription):
    old = subscription.file(5)
    wait_until("the old ones are published", lambda: len(subscription.positions()) == 5)
    subscription.go_live()
    new = subscription.file(5)
    wait_until("the new ones are heard", lambda: subscription.take() == new)
    assert not set(old) & set(subscription.take())


@pytest.mark.slow
def test_a_replayed_range_carries_the_replay_header(relay, subscription):
    subscription.go_live()
    filed = subscription.file(20)
    wait_until("all is heard", lambda: subscription.take() == filed)
    positions = positions_of(subscription, 20)
    replay = subscription.repeat(positions[4], positions[9])
    wait_until("the range is heard", lambda: subscription.take() == filed + filed[5:10])
    assert [headers.get("onehall-replay") for headers in subscription.headers] == [None] * 20 + [replay] * 5


@pytest.mark.slow
def test_a_lost_queue_is_recreated_with_all_unhandled_events(relay, subscription):
    subscription.go_live()
    filed = subscription.file_case(20)
    wait_until("all waits", lambda: len(subscription.positions()) == 20)
    subscription.connection.channel().queue_delete(subscription.queue.name)
    wait_until("it is there again", subscription.is_there)
    filed += subscription.file(5)
    wait_until("nothing is lost", lambda: set(subscription.take()) >= set(filed))
    assert deduplicated(subscription.take()) == filed
    require_in_order(subscription)


@pytest.mark.slow
def test_a_lost_binding_is_recreated_and_missed_events_are_replayed(relay, subscription):
    subscription.go_live()
    filed = subscription.file(5)
    wait_until("all is heard", lambda: subscription.take() == filed)
    channel = subscription.connection.channel()
    channel.queue_unbind(subscription.queue.name, topology.exchange("cases"), subscription.queue.patterns[0])
    filed += subscription.file_case(20)
    wait_until("what was missed is heard", lambda: set(subscription.take()) >= set(filed))
    wait_until("it is live", subscription.is_live)
    filed += subscription.file(5)
    wait_until("it hears what is new", lambda: deduplicated(subscription.take()) == filed)
    require_in_order(subscription)


def test_an_ended_subscription_leaves_no_queue(relay, subscription):
    subscription.begin_now()
    wait_until("it is there", subscription.is_there)
    subscription.end()
    wait_until("it is gone", lambda: not subscription.is_there())
    wait_until(
        "so are its dead letters", lambda: not broker_topology.exists(subscription.connection, subscription.queue.dead)
    )


@pytest.mark.slow
def test_events_of_a_lost_dead_letter_queue_are_replayed(relay, subscription):
    subscription.go_live()
    (dead,) = subscription.file(1)
    wait_until("it is refused", subscription.refuse)
    subscription.connection.channel().queue_delete(subscription.queue.dead)
    wait_until("it is heard again", lambda: dead in subscription.take())
    wait_until(
        "its place is there again", lambda: broker_topology.exists(subscription.connection, subscription.queue.dead)
    )


def is_known(database, last):
    """Return whether the relay has saved that the queue has handled everything up to a position, except dead
    letters."""
    found = text("SELECT count(*) FROM queue_dead_letters WHERE queue = :queue AND handled >= :position")
    with database.transaction() as session:
        return session.execute(found, last).scalar_one() == 1


@pytest.mark.slow
def test_a_lost_service_queue_is_recreated_with_all_its_parts_and_events(relay, amqp_uri, subscription):
    lost = topology.service_queue("rating", "cases")
    with closing(pika.BlockingConnection(pika.URLParameters(amqp_uri))) as connection:
        wait_until("it is there", lambda: broker_topology.exists(connection, lost.name))
        filed = subscription.file(3)
        wait_until("they are published", lambda: len(subscription.positions()) == 3)
        channel = connection.channel()
        for name in lost.parts:
            channel.queue_delete(name)
        wait_until(
            "all of it is there again", lambda: all(broker_topology.exists(connection, name) for name in lost.parts)
        )
        received = set()
        wait_until("nothing is lost", lambda: received.update(ids_in(connection, lost)) or received >= set(filed))


def is_live(database, queue):
    statement = text(
        "SELECT FROM queue_positions WHERE queue = :queue"
        " AND NOT EXISTS (SELECT FROM replays WHERE queue = :queue AND finished_at IS NULL)"
    )
    with database.transaction() as session:
        return session.execute(statement, {"queue": queue.name}).first() is not None


def ids_in(connection, queue):
    return [properties.message_id for properties, _ in messages(connection, queue.name)]


@pytest.mark.slow
def test_only_the_old_dead_letter_of_a_lost_queue_is_replayed(fast_relay, cases_database, subscription):
    subscription.go_live()
    (dead,) = subscription.file(1)
    wait_until("it is refused", subscription.refuse)
    handled = subscription.file(5)
    wait_until("the others are handled", lambda: subscription.take() == handled)
    last = {"queue": subscription.queue.name, "position": max(positions_of(subscription, 6))}
    wait_until("the relay knows it", lambda: is_known(cases_database, last))
    with fast_relay.paused():
        for name in subscription.queue.parts:
            subscription.connection.channel().queue_delete(name)
    wait_until("the dead letter is heard again", lambda: dead in subscription.take())
    new = subscription.file(1)
    wait_until("it hears what is new", lambda: subscription.take()[-1:] == new)
    assert subscription.take() == [*handled, dead, *new]


@pytest.mark.slow
def test_a_redriven_dead_letter_is_replayed_when_only_the_main_queue_is_lost(fast_relay, cases_database, subscription):
    subscription.go_live()
    back, dead = subscription.file(2)
    wait_until("one is refused", subscription.refuse)
    wait_until("the other is refused", subscription.refuse)
    last = {"queue": subscription.queue.name, "position": max(positions_of(subscription, 2))}
    wait_until("the relay knows it", lambda: is_known(cases_database, last))
    channel = subscription.connection.channel()
    letters = DeadLetters(channel, subscription.queue)
    [letter] = letters.take(Filter(event_id=back))
    letters.redrive(letter)
    channel.queue_delete(subscription.queue.name)
    channel.close()
    wait_until("it is heard again", lambda: back in subscription.take())
    new = subscription.file(1)
    wait_until("it hears what is new", lambda: subscription.take()[-1:] == new)
    assert dead not in subscription.take(), "it is still a dead letter"


@pytest.mark.slow
def test_events_parked_behind_a_lost_dead_letter_are_replayed_to_the_service(fast_relay, cases_database, subscription):
    """A service keeps the later events of the case, and puts them back into the queue when the first one is handled."""
    queue = topology.service_queue("rating", "cases")
    wait_until("it is there", lambda: broker_topology.exists(subscription.connection, queue.name))
    first, second = subscription.file_both()
    received = set()
    wait_until("both wait", lambda: len(subscription.positions()) == 2)

    def refuse_first():
        channel = subscription.connection.channel()
        for method, _, body in channel.consume(queue.name, inactivity_timeout=0.5):
            if method is None:
                break
            event = json.loads(body).get("id")
            received.add(event)
            if event == first:
                channel.basic_reject(method.delivery_tag, requeue=False)
            else:
                channel.basic_ack(method.delivery_tag)
        channel.close()
        return {first, second} <= received

    wait_until("one is refused and one is kept", refuse_first)
    last = {"queue": queue.name, "position": max(subscription.positions())}
    wait_until("the relay knows it", lambda: is_known(cases_database, last))
    subscription.queue = queue
    live_at = subscription.live_at()
    with fast_relay.paused():
        for name in queue.parts:
            subscription.connection.channel().queue_delete(name)
    wait_until("it is live anew", lambda: subscription.live_at() > live_at and subscription.is_live())
    again = ids_in(subscription.connection, queue)
    assert [event for event in again if event in (first, second)] == [first, second]


@pytest.mark.slow
def test_dead_letters_of_an_earlier_version_stay_where_they_are(servers, subscription):
    channel = subscription.connection.channel()
    channel.queue_declare(subscription.queue.dead, durable=True, arguments={"x-queue-type": "quorum"})
    channel.basic_publish("", subscription.queue.dead, b"a dead letter")
    with running(RELAY, servers.environment):
        subscription.go_live()
        filed = subscription.file(5)
        wait_until("all is heard", lambda: subscription.take() == filed)
    assert channel.basic_get(subscription.queue.dead)[2] == b"a dead letter"


@pytest.mark.long
def test_events_missed_while_the_relay_was_down_are_sent_when_it_starts(servers, subscription):
    with running(RELAY, servers.environment):
        subscription.go_live()
        filed = subscription.file(3)
        wait_until("all is heard", lambda: subscription.take() == filed)
    channel = subscription.connection.channel()
    channel.queue_unbind(subscription.queue.name, topology.exchange("cases"), subscription.queue.patterns[0])
    filed += subscription.file_case(10)
    with running(RELAY, servers.environment):
        wait_until("what was missed is heard", lambda: set(subscription.take()) >= set(filed))
    assert deduplicated(subscription.take()) == filed
    require_in_order(subscription)


@pytest.mark.slow
def test_a_queue_of_an_earlier_version_is_recreated_with_all_unhandled_events(servers, subscription):
    with running(RELAY, servers.environment):
        subscription.go_live()
        filed = subscription.file(5)
        wait_until("all waits", lambda: len(subscription.positions()) == 5)
    channel = subscription.connection.channel()
    channel.queue_delete(subscription.queue.name)
    earlier = subscription.queue.arguments | {"x-delivery-limit": 3}
    channel.queue_declare(subscription.queue.name, durable=True, arguments=earlier)
    live_at = subscription.live_at()
    with running(RELAY, servers.environment):
        # a client that reads a queue while it is deleted loses its channel, or even its connection
        wait_until("it is live anew", lambda: subscription.live_at() > live_at)
        wait_until("nothing is lost", lambda: set(subscription.take()) >= set(filed))
        filed += subscription.file(5)
        wait_until("it hears what is new", lambda: deduplicated(subscription.take()) == filed)


@pytest.mark.slow
def test_a_service_gets_the_waiting_events_of_a_type_that_an_upgrade_binds(
    servers, cases_database, amqp_uri, subscription
):
    queue = topology.service_queue("rating", "cases")
    with closing(pika.BlockingConnection(pika.URLParameters(amqp_uri))) as connection:
        with running(RELAY, servers.environment):
            wait_until("the queue is live", lambda: is_live(cases_database, queue))
        connection.channel().queue_unbind(queue.name, topology.exchange("cases"), "case.accepted.#")
        case = subscription.file_case(3)
        with running(RELAY, servers.environment):
            received = []
            wait_until(
                "nothing is lost", lambda: received.extend(ids_in(connection, queue)) or set(received) >= set(case)
            )


def test_a_failed_binding_raises_however_many_follow_it(subscription):
    channel = subscription.connection.channel()
    broker_topology.declare_exchange(channel, "cases")
    nowhere = topology.subscription_queue(subscription.department, "nowhere", ("a.b", "a.c", "a.d"))
    with pytest.raises(ChannelClosedByBroker):
        broker_topology.bind(channel, nowhere)


# Long histories come last, because every queue that is restored after them gets all of it


@pytest.mark.slow
@pytest.mark.parametrize("point", ["replay.published", long("replay.bound")])
def test_a_relay_killed_in_a_replay_leaves_no_gap_and_duplicates_keep_their_id(servers, subscription, tmp_path, point):
    history = subscription.file_history(700)
    subscription.begin(0)
    writer = Writer(subscription)
    failpoint = Failpoint(point, tmp_path)
    with running(RELAY, servers.environment, **failpoint.environment) as relay, writer.writing():
        failpoint.wait()
        kill(relay)
    with running(RELAY, servers.environment):
        filed = set(history + writer.filed)
        wait_until("all is heard", lambda: set(subscription.take()) >= filed)
        wait_until("it is live", subscription.is_live)
    assert set(subscription.take()) == filed
    require_in_order(subscription)


@pytest.mark.long
def test_a_name_reused_before_its_queue_went_live_restarts_the_replay(servers, subscription, capfd):
    filed = subscription.file_history(4000)
    with running(RELAY, servers.environment):
        wait_until("the history is published", lambda: len(subscription.positions()) == 4000)
        for _ in range(2):
            subscription.begin(0)
            wait_until("it is made", subscription.is_there)
            subscription.end()
            wait_until("it is removed", subscription.is_removed)
        subscription.begin(0)
        wait_until("all is heard", lambda: subscription.take() == filed)
    assert capfd.readouterr().err.count('"leading"') == 1, "nothing ended the leader's term"


@pytest.mark.slow
def test_a_small_replay_does_not_wait_for_a_large_one(servers, shared_process, cases_database, amqp_uri, subscription):
    other = Subscription(cases_database, amqp_uri)
    subscription.file_history(NEAR + 3 * BATCH)
    few = other.file(3)
    shared_process.start(RELAY, servers.environment)
    wait_until("all is published", lambda: len(other.positions()) == 3)
    # both replays are waiting when the relay starts, so the large one cannot end before the small one has begun
    shared_process.stop()
    subscription.begin(0)
    other.begin(0)
    shared_process.start(RELAY, servers.environment)
    wait_until("both are done", lambda: other.is_live() and subscription.is_live())
    assert other.live_at() < subscription.live_at()
    assert other.take() == few
    other.close()


@pytest.mark.slow
def test_a_new_subscription_gets_the_history_then_live_events_once_and_in_order(relay, subscription):
    history = subscription.file_history(1500)
    writer = Writer(subscription)
    with writer.writing():
        wait_until("the history is published", lambda: len(writer.filed) > 30)
        subscription.begin(0)
        wait_until("it is live", subscription.is_live)
        live = len(writer.filed)
        wait_until("more is filed", lambda: len(writer.filed) > live + 30)
        writer.stop()
        filed = set(history + writer.filed)
        wait_until("all is heard", lambda: set(subscription.take()) >= filed)
    assert sorted(subscription.take()) == sorted(filed), "each event arrives once"
    require_in_order(subscription)


@pytest.mark.long
def test_a_queue_of_450_patterns_gets_exactly_its_events(relay, servers, subscription, amqp_uri):
    others = [f"x{number}" for number in range(449)]
    patterns = EventFilter(("case.submitted",), departments=(*others, subscription.department)).patterns
    subscription.queue = topology.subscription_queue(subscription.department, "cases", patterns)
    assert len(patterns) == 450
    filed = subscription.file(20)
    wait_until("all is published", lambda: len(subscription.positions()) == 20)
    subscription.begin(0)
    wait_until("it is live", subscription.is_live)
    with closing(Management(servers.environment["ONEHALL_BROKER_MANAGEMENT_URL"], amqp_uri)) as management:
        assert broker_topology.bindings(subscription.queue) <= management.poll().bindings
    filed += subscription.file(20)
    wait_until("all is heard", lambda: subscription.take() == filed)
