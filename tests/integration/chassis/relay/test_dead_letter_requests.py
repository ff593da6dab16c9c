"""The relay lists dead letters, redrives them, drops them, or sends one event, as an operator or the owner of a
subscription has requested."""

import uuid
from datetime import UTC, datetime

import pika
import pytest
from sqlalchemy import text

from chassis.messaging import queue_repair_requests
from chassis.relay.dead_letter_listings import MAX_LISTED
from onehall.contracts.actors import Actor
from onehall.contracts.dead_letters import id_in
from onehall.contracts.envelope import REPLAY_HEADER, Envelope
from onehall.contracts.errors import NotFound, NotPermitted
from onehall.contracts.events import CaseAccepted
from services.cases.service import CasesService
from tests.harness.variants import long
from tests.support.messaging.subscriptions import Subscription, messages
from tests.support.servers.processes import Failpoint, kill, running, wait_until

RELAY = ["chassis.relay", "cases"]
OPERATOR = Actor("olga", "web", roles=("operator",))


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


@pytest.fixture
def cases(cases_database):
    """The service `cases`, called by an operator."""
    service = CasesService()
    service.database, service.actor = cases_database, OPERATOR
    return service


def list_now(cases, queue):
    cases.request_dead_letter_listing(queue)
    wait_until("it is listed", lambda: cases.get_dead_letters(queue)["listing_requested_at"] is None)
    return cases.get_dead_letters(queue)["listing"]


def wait_for_redrive(cases, queue):
    wait_until("it is sent", lambda: cases.get_dead_letters(queue)["redrives"][0]["finished_at"])
    return cases.get_dead_letters(queue)


@pytest.mark.slow
def test_a_listing_has_a_limit_and_leaves_the_dead_letters(relay, subscription, cases):
    queue = subscription.queue.name
    subscription.go_live()
    letters = [b"Chen Xiaomei", *(event(subscription, f"case-{n}", 1) for n in range(MAX_LISTED + 1))]
    add_dead_letters(subscription, *letters)
    listing = list_now(cases, queue)
    assert (listing["total"], len(listing["letters"])) == (MAX_LISTED + 2, MAX_LISTED)
    unreadable, first, *_ = listing["letters"]
    assert (unreadable["cause"], unreadable["type"]) == ("unreadable", None)
    assert (first["id"], first["type"], first["case"]) == (id_in(letters[1]), "case.accepted", "case-0")
    assert "Xiaomei" not in str(listing)
    assert "somebody" not in str(listing)
    assert all_of(subscription) == []
    cases.redrive_dead_letters(queue)
    after = wait_for_redrive(cases, queue)
    assert (after["redrives"][0]["done"], after["listing"]["total"]) == (len(letters), 0)


@pytest.mark.slow
def test_a_departments_dead_letter_is_sent_with_the_earlier_ones_of_its_case(relay, subscription, cases):
    queue = subscription.queue.name
    first, second, third = (event(subscription, "case-1", sequence) for sequence in (1, 2, 3))
    other = event(subscription, "case-2", 1)
    subscription.go_live()
    add_dead_letters(subscription, third, second, other, first)
    list_now(cases, queue)
    cases.redrive_dead_letters(queue, id_in(second))
    listing = wait_for_redrive(cases, queue)["listing"]
    assert [body for _, body in all_of(subscription)] == [first, second]
    assert {letter["id"] for letter in listing["letters"]} == {id_in(third), id_in(other)}


def test_while_no_relay_runs_a_request_is_saved_and_recorded_once(cases, cases_database):
    for event_id in ("one", "one", None, None, "other"):
        cases.redrive_dead_letters("cases.answers", event_id)
    cases.request_dead_letter_listing("cases.answers")
    stored = cases.get_dead_letters("cases.answers")
    assert [redrive["finished_at"] for redrive in stored["redrives"]] == [None, None]
    assert (stored["listing"], bool(stored["listing_requested_at"])) == (None, True)
    with cases_database.transaction() as session:
        changes = session.execute(text("SELECT what, changed_by FROM changes WHERE name = 'cases.answers' ORDER BY id"))
        assert changes.all() == [
            ("redrive of dead letter one requested", "olga"),
            ("redrive of all dead letters requested", "olga"),
        ]
        actions = session.execute(text("SELECT action FROM queue_requests WHERE queue = 'cases.answers'"))
        assert actions.scalars().all() == ["retry", "retry"]


@pytest.mark.parametrize("method", ["get_dead_letters", "request_dead_letter_listing", "redrive_dead_letters"])
def test_a_service_serves_only_operators_and_only_for_its_own_queues(cases, method):
    for queue in ("notify.identity", "notify.cases.dead", "dept.nobody.cases", ""):
        with pytest.raises(NotFound):
            getattr(cases, method)(queue)
    for actor in (Actor("dan", "web", roles=("officer",)), Actor("web", "web", roles=("operator",))):
        cases.actor = actor
        with pytest.raises(NotPermitted):
            getattr(cases, method)("notify.cases")


@pytest.mark.parametrize("event_id", ["", "x" * 65, "two\nlines"])
def test_an_impossible_event_id_is_refused(cases, event_id):
    with pytest.raises(NotFound):
        cases.redrive_dead_letters("notify.cases", event_id)
    assert cases.get_dead_letters("notify.cases")["redrives"] == []
