"""The idempotent inbox: each event has one effect, and the effects for a subject come in order, however the events are
delivered."""

import random
import uuid
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import UTC, datetime

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from sqlalchemy import text

from chassis.db.database import Database
from chassis.messaging import inbox
from chassis.messaging.inbox import Outcome
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import CaseSubmitted

pytestmark = pytest.mark.no_retry


def event(subject: str, sequence: int) -> Envelope:
    data = CaseSubmitted(subject, "residence-permit", "civil-affairs", "511602", "confirmation", "somebody")
    event_id = uuid.uuid5(uuid.NAMESPACE_URL, f"{subject}/{sequence}")
    return Envelope(str(event_id), sequence, datetime.now(UTC), "web", "citizen", data)


class Subscriber:
    """Handles events in the same way as a service. If an event had to wait for this one (it was parked), it is handled
    right after it."""

    def __init__(self, database: Database) -> None:
        self.database = database
        self.effects: dict[str, list[int]] = defaultdict(list)

    def deliver(self, envelope: Envelope) -> Outcome:
        with self.database.transaction() as session:
            receipt = inbox.receive(session, envelope, self._handle)
        self._deliver_successor(receipt)
        return receipt.outcome

    def deliver_together(self, envelopes: list[Envelope]) -> list[Outcome]:
        envelopes = sorted(envelopes, key=lambda envelope: (envelope.subject, envelope.sequence))
        with self.database.transaction() as session:
            firsts = inbox.begin_subjects(session, envelopes)
            receipts = [inbox.receive(session, envelope, self._handle, firsts) for envelope in envelopes]
        for receipt in receipts:
            self._deliver_successor(receipt)
        return [receipt.outcome for receipt in receipts]

    def _handle(self, _: object, handled: Envelope) -> None:
        # the cursor is locked here, so the list has the order in which the effects are committed
        self.effects[handled.subject].append(handled.sequence)

    def _deliver_successor(self, receipt: inbox.Receipt) -> None:
        if receipt.successor is not None:
            self.deliver(receipt.successor)
            with self.database.transaction() as session:
                inbox.unpark(session, receipt.successor)


@pytest.fixture
def subscriber(rating_database):
    return Subscriber(rating_database)


def a_subject() -> str:
    return uuid.uuid4().hex


def test_the_next_event_runs_and_a_second_delivery_does_not(subscriber):
    first = event(a_subject(), 1)
    assert subscriber.deliver(first) is Outcome.DONE
    assert subscriber.deliver(first) is Outcome.DUPLICATE
    assert subscriber.effects[first.subject] == [1]


@pytest.mark.parametrize("last", [1, 2])
def test_another_event_with_the_sequence_of_the_cursor_is_a_conflict(subscriber, last):
    subject = a_subject()
    for sequence in range(1, last + 1):
        subscriber.deliver(event(subject, sequence))
    assert subscriber.deliver(replace(event(subject, last), id=str(uuid.uuid4()))) is Outcome.CONFLICT
    assert subscriber.deliver(event(subject, last)) is Outcome.DUPLICATE
    assert len(subscriber.effects[subject]) == last


def test_a_batch_has_a_duplicate_a_conflict_and_a_successor_of_its_own_first_event(subscriber):
    first = event(a_subject(), 1)
    batch = [first, first, replace(first, id=str(uuid.uuid4())), event(first.subject, 2)]
    assert subscriber.deliver_together(batch) == [Outcome.DONE, Outcome.DUPLICATE, Outcome.CONFLICT, Outcome.DONE]
    assert subscriber.deliver_together(batch[:1]) == [Outcome.DUPLICATE]
    assert subscriber.effects[first.subject] == [1, 2]


def test_a_batch_with_a_first_event_releases_its_parked_successor(subscriber):
    subject = a_subject()
    assert subscriber.deliver_together([event(subject, 2), event(a_subject(), 1)]).count(Outcome.PARKED) == 1
    subscriber.deliver_together([event(subject, 1), event(a_subject(), 1)])
    assert subscriber.effects[subject] == [1, 2]


@pytest.mark.parametrize("seed", range(3))
def test_overlapping_batches_do_not_deadlock_and_give_each_effect_once_in_order(subscriber, seed):
    subjects = [a_subject() for _ in range(20)]
    events = 2 * [event(subject, sequence) for subject in subjects for sequence in (1, 2, 3)]
    random.Random(seed).shuffle(events)
    batches = [events[start : start + 10] for start in range(0, len(events), 10)]
    with ThreadPoolExecutor(6) as workers:
        list(workers.map(subscriber.deliver_together, batches))
    assert [subscriber.effects[subject] for subject in subjects] == [[1, 2, 3]] * len(subjects)


def test_a_cursor_without_an_id_sees_no_conflict(subscriber):
    subject = a_subject()
    subscriber.deliver(event(subject, 1))
    with subscriber.database.transaction() as session:
        move = text("UPDATE inbox_cursor SET sequence = 2, event_id = NULL WHERE subject = :subject")
        session.execute(move, {"subject": subject})
    assert subscriber.deliver(event(subject, 2)) is Outcome.DUPLICATE


def test_an_early_event_waits_for_its_predecessor(subscriber):
    subject = a_subject()
    assert subscriber.deliver(event(subject, 2)) is Outcome.PARKED
    assert subscriber.effects[subject] == []
    subscriber.deliver(event(subject, 1))
    assert subscriber.effects[subject] == [1, 2]


def test_a_failing_handler_is_rolled_back_with_its_cursor(subscriber):
    first = event(a_subject(), 1)

    def fail(session, _):
        session.execute(text("CREATE TEMPORARY TABLE half_done (n int)"))
        raise ZeroDivisionError

    with pytest.raises(ZeroDivisionError), subscriber.database.transaction() as session:
        inbox.receive(session, first, fail)
    assert subscriber.deliver(first) is Outcome.DONE


def test_an_event_left_parked_by_a_process_that_died_is_found(subscriber):
    subject = a_subject()
    second = event(subject, 2)
    subscriber.deliver(second)
    with subscriber.database.transaction() as session:
        inbox.receive(session, event(subject, 1), lambda *_: None)
        assert second in inbox.ready(session, 1000)


@pytest.mark.slow
@given(
    deliveries=st.lists(st.tuples(st.integers(0, 2), st.integers(1, 5)), min_size=1, max_size=40),
    seed=st.integers(0, 2**32),
)
@settings(max_examples=15, deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
def test_ten_workers_and_any_order_with_duplicates_give_each_effect_once_in_order(rating_database, deliveries, seed):
    subscriber = Subscriber(rating_database)
    subjects = [a_subject() for _ in range(3)]
    events = {(s, n): event(subjects[s], n) for s in range(3) for n in range(1, 6)}
    # every event comes at least once, and some come more often, in any order
    order = [*events, *deliveries]
    random.Random(seed).shuffle(order)
    with ThreadPoolExecutor(10) as workers:
        list(workers.map(lambda key: subscriber.deliver(events[key]), order))
    assert [subscriber.effects[subject] for subject in subjects] == [[1, 2, 3, 4, 5]] * 3
    with rating_database.transaction() as session:
        left = session.execute(
            text("SELECT count(*) FROM inbox_parked WHERE subject = ANY(:subjects)"), {"subjects": subjects}
        ).scalar_one()
    assert left == 0
