"""An operator redrives or discards dead letters; each event still has one effect, and its case goes on."""

import uuid
from contextlib import closing
from datetime import UTC, datetime

import pika
import pytest

from chassis.messaging import broker_topology, dead_letter_discard, inbox
from chassis.messaging.dead_letters import DeadLetters, Filter
from chassis.messaging.inbox import Outcome, PredecessorMissing
from chassis.relay.consumer_progress import QueueCounts
from chassis.relay.dead_letter_positions import DeadLetterPositions
from chassis.relay.replay_store import DeadLetter as DeadPosition
from onehall.contracts import topology
from onehall.contracts.envelope import REPLAY_HEADER, Envelope
from onehall.contracts.events import Event, EvidenceAnswered, RatingGiven, RatingInvited

QUEUE = topology.service_queue("notify", "rating")


def event(subject: str, sequence: int) -> Envelope:
    return envelope_of(
        sequence, RatingInvited(subject, "residence-permit", "civil-affairs", "511602", "confirmation", "somebody")
    )


def envelope_of(sequence: int, data: Event) -> Envelope:
    return Envelope(str(uuid.uuid4()), sequence, datetime.now(UTC), "web", "citizen", data)


@pytest.fixture
def connection(amqp_uri):
    with closing(pika.BlockingConnection(pika.URLParameters(amqp_uri))) as connection:
        channel = connection.channel()
        broker_topology.declare(channel, [QUEUE])
        channel.queue_purge(QUEUE.name)
        channel.queue_purge(QUEUE.dead)
        yield connection


@pytest.fixture
def add_dead_letters(connection):
    def add_dead_letters(*bodies: bytes, headers: dict[str, object] | None = None) -> None:
        channel = connection.channel()
        channel.confirm_delivery()
        for body in bodies:
            channel.basic_publish("", QUEUE.dead, body, pika.BasicProperties(headers=headers))

    return add_dead_letters


@pytest.fixture
def letters(connection):
    with closing(connection.channel()) as channel:
        yield DeadLetters(channel, QUEUE)


def everything_in(connection, name):
    channel = connection.channel()
    bodies = []
    while (delivery := channel.basic_get(name, auto_ack=True))[0]:
        bodies.append(delivery[2])
    return bodies


def handle(database, envelope):
    with database.transaction() as session:
        return inbox.receive(session, envelope, lambda *_: None)


def test_dead_letters_are_redriven_in_sequence_order_and_removed(connection, add_dead_letters, letters):
    subject = uuid.uuid4().hex
    first, second = (event(subject, sequence).to_json().encode() for sequence in (1, 2))
    add_dead_letters(second, first)
    for letter in letters.take(Filter(subject=subject)):
        letters.redrive(letter)
    assert everything_in(connection, QUEUE.name) == [first, second]
    assert everything_in(connection, QUEUE.dead) == []


def test_a_redriven_event_keeps_its_replay_header_and_loses_its_attempt_count(connection, add_dead_letters, letters):
    """The message keeps the id of its replay. Without it, the subscriber would drop the event as a duplicate."""
    add_dead_letters(event(uuid.uuid4().hex, 1).to_json().encode(), headers={REPLAY_HEADER: "replay-1", "x-attempt": 4})
    [letter] = letters.take(Filter())
    letters.redrive(letter)
    _, properties, _ = connection.channel().basic_get(QUEUE.name, auto_ack=True)
    assert properties.headers[REPLAY_HEADER] == "replay-1"
    assert "x-attempt" not in properties.headers


def test_dead_letters_that_do_not_match_the_filter_are_requeued(connection, add_dead_letters):
    matching, other = event(uuid.uuid4().hex, 1), event(uuid.uuid4().hex, 1)
    add_dead_letters(other.to_json().encode(), b"unreadable", matching.to_json().encode())
    with closing(connection.channel()) as channel:
        letters = DeadLetters(channel, QUEUE)
        [letter] = letters.take(Filter(event_id=matching.id))
        letters.redrive(letter)
    assert set(everything_in(connection, QUEUE.dead)) == {other.to_json().encode(), b"unreadable"}


def test_an_unreadable_dead_letter_matches_the_empty_filter(add_dead_letters, letters):
    add_dead_letters(b"unreadable")
    [letter] = letters.take(Filter())
    assert letter.envelope is None
    letters.discard(letter)


def test_a_queue_that_its_relay_has_not_made_yet_holds_none(connection):
    queue = topology.subscription_queue(f"test-{uuid.uuid4().hex[:8]}", "new")
    assert DeadLetters(connection.channel(), queue).take(Filter()) == []


def test_a_relay_reads_dead_letters_and_leaves_them(connection, add_dead_letters):
    class Positions(list):
        """A fake of the relay's store, which finds events in the history."""

        def positions_of(self, letters):
            self.extend(letters)
            return [7]

    store, dead = Positions(), event("OH-1", 3)
    add_dead_letters(b"unreadable", dead.to_json().encode())
    reading = DeadLetterPositions(connection, store)
    assert reading.find(QUEUE, QueueCounts(dead=3), 10) is None, "it does not see all of them yet"
    assert reading.find(QUEUE, QueueCounts(dead=2), 10) == [7]
    assert store == [DeadPosition(dead.id, "OH-1", 3)]
    assert reading.find(QUEUE, QueueCounts(dead=2), 11) is None, "it has just read them"
    assert len(everything_in(connection, QUEUE.dead)) == 2


def test_dead_letters_that_were_just_lost_do_not_end_the_relays_connection(connection):
    gone = topology.subscription_queue(f"test-{uuid.uuid4().hex[:8]}", "gone")
    assert DeadLetterPositions(connection, None).find(gone, QueueCounts(dead=1), 10) is None
    connection.process_data_events()
    assert connection.channel().is_open


def test_a_discarded_event_lets_its_case_go_on(connection, add_dead_letters, letters, notify_database):
    subject = uuid.uuid4().hex
    dead, parked = event(subject, 1), event(subject, 2)
    assert handle(notify_database, parked).outcome is Outcome.PARKED
    add_dead_letters(dead.to_json().encode())
    [letter] = letters.take(Filter(subject=subject))
    dead_letter_discard.discard(letters, letter, notify_database)
    assert everything_in(connection, QUEUE.name) == [parked.to_json().encode()]
    assert handle(notify_database, parked).outcome is Outcome.DONE
    assert handle(notify_database, dead).outcome is Outcome.DUPLICATE


def test_an_event_that_is_not_the_next_one_cannot_be_discarded(connection, add_dead_letters, notify_database):
    later = event(uuid.uuid4().hex, 3)
    add_dead_letters(later.to_json().encode())
    with closing(connection.channel()) as channel:
        letters = DeadLetters(channel, QUEUE)
        [letter] = letters.take(Filter(subject=later.subject))
        with pytest.raises(PredecessorMissing):
            dead_letter_discard.discard(letters, letter, notify_database)
    assert everything_in(connection, QUEUE.dead) == [later.to_json().encode()]


@pytest.mark.attack("a source forges its sender, or sends an internal type of message")
def test_discarding_a_sources_answer_moves_no_cursor_whatever_its_content(connection, cases_database):
    queue = topology.service_queue("cases", topology.ANSWERS)
    channel = connection.channel()
    broker_topology.declare(channel, [queue])
    channel.queue_purge(queue.dead)
    number = uuid.uuid4().hex
    rated = envelope_of(1, RatingGiven(number, "x", "civil-affairs", "511602", "confirmation", "somebody", 5))
    # this switches confirmations on, so both are in the queue before they are taken
    letters = DeadLetters(channel, queue)
    for envelope in (rated, envelope_of(7, EvidenceAnswered(number, "civil-affairs", "sealed"))):
        channel.basic_publish("", queue.dead, envelope.to_json().encode())
    for letter in letters.take(Filter()):
        dead_letter_discard.discard(letters, letter, cases_database)
    assert everything_in(connection, queue.dead) == []
    assert handle(cases_database, rated).outcome is Outcome.DONE
