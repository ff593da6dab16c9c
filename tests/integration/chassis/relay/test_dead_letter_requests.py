"""The relay redrives dead letters, drops them, or sends one event, as the owner of a subscription has requested."""

import uuid
from datetime import UTC, datetime

import pika
import pytest
from sqlalchemy import text

from chassis.messaging import queue_repair_requests
from onehall.contracts.dead_letters import id_in
from onehall.contracts.envelope import REPLAY_HEADER, Envelope
from onehall.contracts.events import CaseAccepted
from tests.support.messaging.subscriptions import Subscription, messages
from tests.support.servers.processes import Failpoint, kill, running, wait_until
from tests.variants import long

RELAY = ["chassis.relay", "cases"]


@pytest.fixture
def subscription(cases_database, amqp_uri):
    subscription = Subscription(cases_database, amqp_uri)
    yield subscription
    subscription.close()


@pytest.fixture
def settle(cases_database, subscription):
    """A function that asks the relay to put dead letters back, drop them or send an event. It waits until this is done,
    and returns how many events there were."""

    def ask(action, events=None):
        with cases_database.transaction() as session:
            request = queue_repair_requests.settle(session, subscription.queue, action, events)
        return wait_until(f"{action} is done", lambda: done_of(cases_database, request))

    return ask


def done_of(database, request):
    with database.transaction() as session:
        statement = text("SELECT done::text FROM queue_requests WHERE id = :id AND finished_at IS NOT NULL")
        return session.execute(statement, {"id": request}).scalar_one_or_none()


def event(subscription, case, sequence):
    accepted = CaseAccepted(case, "elderly-card", subscription.department, "511602", "benefit", "somebody")
    return Envelope(str(uuid.uuid4()), sequence, datetime.now(UTC), "web", "clerk", accepted).to_json().encode()


def add_dead_letters(subscription, *bodies, replay=None):
    channel = subscription.connection.channel()
    properties = pika.BasicProperties(headers={REPLAY_HEADER: replay} if replay else None)
    for body in bodies[:-1]:
        channel.basic_publish("", subscription.queue.dead, body, properties)
    # the broker keeps the order, so all are there when it has confirmed the last one
    channel.confirm_delivery()
    channel.basic_publish("", subscription.queue.dead, bodies[-1], properties)


@pytest.mark.slow
def test_dead_letters_are_redriven_in_the_order_of_their_cases_or_dropped(relay, subscription, settle):
    case = uuid.uuid4().hex
    first, second, third = (event(subscription, case, sequence) for sequence in (1, 2, 3))
    subscription.go_live()
    add_dead_letters(subscription, third, b"unreadable", second)
    add_dead_letters(subscription, first, replay="replay-1")
    assert settle("drop", [id_in(b"unreadable"), "unknown"]) == "1"
    assert settle("retry", [id_in(second)]) == "1"
    assert settle("retry") == "2"
    got = [(body, (properties.headers or {}).get(REPLAY_HEADER)) for properties, body in all_of(subscription)]
    assert got == [(second, None), (first, "replay-1"), (third, None)]
    assert settle("retry") == "0"


def all_of(subscription):
    return list(messages(subscription.connection, subscription.queue.name))


@pytest.mark.slow
def test_a_subscription_records_its_dead_letter_count_and_since_when(relay, subscription, settle, cases_database):
    def seen():
        with cases_database.transaction() as session:
            statement = text("SELECT dead, dead_since FROM subscriptions WHERE owner = :owner")
            return tuple(session.execute(statement, {"owner": subscription.department}).one())

    subscription.go_live()
    assert seen() == (0, None)
    began = datetime.now(UTC)
    one, other = (event(subscription, uuid.uuid4().hex, 1) for _ in range(2))
    add_dead_letters(subscription, one)
    (_, since) = wait_until("the relay has seen it", lambda: seen() if seen()[0] == 1 else None)
    assert since > began
    add_dead_letters(subscription, other)
    wait_until("it has seen both", lambda: seen() == (2, since))
    settle("drop", [id_in(one)])
    assert seen() == (1, since)
    settle("retry")
    assert seen() == (0, None)
    add_dead_letters(subscription, one, other)
    wait_until("as many are dead again", lambda: seen()[0] == 2)


@pytest.mark.slow
@pytest.mark.parametrize("count", [500, long(1500)])
def test_a_large_redrive_reports_progress_and_delays_no_filter_change(relay, subscription, cases_database, count):
    def read(statement, **values):
        with cases_database.transaction() as session:
            return session.execute(text(statement), values).scalar_one()

    letters = [event(subscription, uuid.uuid4().hex, 1) for _ in range(count)]
    subscription.go_live()
    add_dead_letters(subscription, *letters)
    with cases_database.transaction() as session:
        request = queue_repair_requests.settle(session, subscription.queue, "retry", None)
    wait_until("some are done", lambda: read("SELECT done FROM queue_requests WHERE id = :id", id=request))
    subscription.change("case.closed")
    wait_until("the filter is changed", lambda: read("SELECT every(until IS NOT NULL) FROM former_filters"))
    assert done_of(cases_database, request) is None
    wait_until("all are done", lambda: done_of(cases_database, request) == str(count))


@pytest.mark.slow
def test_a_relay_killed_during_a_redrive_delivers_the_same_event_twice(servers, subscription, cases_database, tmp_path):
    letter = event(subscription, uuid.uuid4().hex, 1)
    failpoint = Failpoint("dead-letter.published", tmp_path)
    with running(RELAY, servers.environment, **failpoint.environment) as relay:
        subscription.go_live()
        add_dead_letters(subscription, letter)
        with cases_database.transaction() as session:
            request = queue_repair_requests.settle(session, subscription.queue, "retry", None)
        failpoint.wait()
        kill(relay)
    with running(RELAY, servers.environment):
        wait_until("it is done", lambda: done_of(cases_database, request))
    assert [body for _, body in all_of(subscription)] == [letter, letter]


@pytest.mark.slow
def test_a_single_event_is_sent_only_once_the_queue_is_live(servers, subscription, cases_database):
    envelope = Envelope.from_json(event(subscription, uuid.uuid4().hex, 4))
    subscription.begin_now()
    with cases_database.transaction() as session:
        request = queue_repair_requests.send(session, subscription.queue, envelope)
    with running(RELAY, servers.environment):
        wait_until("it is done", lambda: done_of(cases_database, request))
        assert subscription.is_live()
        assert subscription.take() == [envelope.id]
