"""Scheduled events over a real database: each runs once, in the transaction of its effect, even if others run or fail
at the same time."""

from __future__ import annotations

import threading
import uuid
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import text

from chassis.db import job_scheduler
from chassis.db.database import Database, Session
from chassis.db.job_scheduler import BATCH, RETRY_DELAYS, Due
from chassis.messaging import outbox
from chassis.observability import metrics
from chassis.util import request_context
from cli.local.platform import Platform
from onehall.contracts.actors import SYSTEM
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import ServiceUnavailable
from onehall.contracts.events import RatingReminded
from services.rating.encounters import invitations
from tests.support.fakes.trace_collector import collecting
from tests.support.servers.processes import SLOW, running, wait_until

NOW = datetime(2026, 3, 2, 1, 30, tzinfo=UTC)
TRACE = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01"


@pytest.fixture
def replicas(servers: Platform) -> Iterator[list[Database]]:
    databases = [Database(servers.environment["ONEHALL_RATING_DATABASE_URL"]) for _ in range(2)]
    yield databases
    for database in databases:
        database.dispose()


@pytest.fixture
def name() -> str:
    return f"test-{uuid.uuid4().hex}"


@pytest.fixture
def schedule(rating_database: Database, name: str) -> Callable[..., None]:
    def schedule(key: str, due_at: datetime = NOW) -> None:
        with rating_database.transaction() as session:
            job_scheduler.at(session, due_at, name, key, {"key": key})

    return schedule


def emit(session: Session, due: Due) -> None:
    event = RatingReminded(due.key, "residence-permit", "civil-affairs", "511602", "confirmation", "somebody")
    outbox.add(session, event, sequence=1, actor=SYSTEM)


def emitted(database: Database, *keys: str) -> list[Envelope]:
    with database.transaction() as session:
        statement = text("SELECT body FROM outbox WHERE subject = ANY(:keys) ORDER BY id")
        return [Envelope.from_json(body) for body in session.execute(statement, {"keys": list(keys)}).scalars()]


def keys(count: int) -> list[str]:
    return [uuid.uuid4().hex for _ in range(count)]


def test_it_happens_once_and_not_before_its_time(rating_database, name, schedule):
    [key] = keys(1)
    schedule(key, NOW + timedelta(days=7))
    run = [
        job_scheduler.run_due(rating_database, "rating", name, emit, NOW + timedelta(days=days)) for days in (6, 7, 8)
    ]
    assert run == [0, 1, 0]
    assert [envelope.subject for envelope in emitted(rating_database, key)] == [key]


def test_ten_workers_in_two_replicas_run_each_once(replicas, name, schedule):
    scheduled = keys(60)
    for key in scheduled:
        schedule(key)
    with ThreadPoolExecutor(10) as pool:
        for each in [
            pool.submit(job_scheduler.run_due, replicas[number % 2], "rating", name, emit, NOW) for number in range(10)
        ]:
            each.result()
    assert sorted(envelope.subject for envelope in emitted(replicas[0], *scheduled)) == sorted(scheduled)


def test_scheduling_a_key_again_reschedules_it_without_a_duplicate(rating_database, name, schedule):
    [key] = keys(1)
    schedule(key, NOW)
    schedule(key, NOW + timedelta(hours=1))
    assert job_scheduler.run_due(rating_database, "rating", name, emit, NOW) == 0
    assert job_scheduler.run_due(rating_database, "rating", name, emit, NOW + timedelta(hours=1)) == 1


def test_what_was_cancelled_does_not_happen(rating_database, name, schedule):
    [key] = keys(1)
    schedule(key)
    with rating_database.transaction() as session:
        assert job_scheduler.cancel(session, name, key)
        assert not job_scheduler.cancel(session, name, key)
    assert job_scheduler.run_due(rating_database, "rating", name, emit, NOW) == 0


def test_scheduling_is_rolled_back_with_its_transaction(rating_database, name):
    def fail() -> None:
        with rating_database.transaction() as session:
            job_scheduler.at(session, NOW, name, "a", {})
            raise ZeroDivisionError

    with pytest.raises(ZeroDivisionError):
        fail()
    assert job_scheduler.run_due(rating_database, "rating", name, emit, NOW) == 0


def test_a_failure_is_rolled_back_retried_with_backoff_and_blocks_no_other_event(rating_database, name, schedule):
    bad, good = keys(2)
    schedule(bad, NOW - timedelta(seconds=1))
    schedule(good)

    def handle(session: Session, due: Due) -> None:
        emit(session, due)
        if due.key == bad:
            raise ZeroDivisionError

    assert job_scheduler.run_due(rating_database, "rating", name, handle, NOW) == 2
    assert [envelope.subject for envelope in emitted(rating_database, bad, good)] == [good]
    assert metrics.schedule_failing.labels("rating", name)._value.get() == 1
    assert metrics.scheduled.labels("rating", name, "failed")._value.get() == 1

    at = NOW
    for delay in RETRY_DELAYS:
        early, at = at + timedelta(seconds=delay - 1), at + timedelta(seconds=delay)
        assert job_scheduler.run_due(rating_database, "rating", name, handle, early) == 0
        assert job_scheduler.run_due(rating_database, "rating", name, handle, at) == 1
    assert metrics.schedule_oldest_seconds.labels("rating", name)._value.get() == (at - NOW).total_seconds() + 1

    later = at + timedelta(seconds=RETRY_DELAYS[-1])
    assert job_scheduler.run_due(rating_database, "rating", name, emit, later) == 1
    assert [envelope.subject for envelope in emitted(rating_database, bad)] == [bad]
    assert metrics.schedule_failing.labels("rating", name)._value.get() == 0


def test_one_run_handles_at_most_one_batch(rating_database, name, schedule):
    for key in keys(BATCH + 1):
        schedule(key)
    assert job_scheduler.run_due(rating_database, "rating", name, emit, NOW) == BATCH
    assert job_scheduler.run_due(rating_database, "rating", name, emit, NOW) == 1


def test_a_replica_that_dies_in_the_middle_leaves_it_to_another(replicas, name, schedule):
    [key] = keys(1)
    schedule(key)

    def die(session: Session, due: Due) -> None:
        emit(session, due)
        session.execute(text("SELECT pg_terminate_backend(pg_backend_pid())"))

    with pytest.raises(ServiceUnavailable):
        job_scheduler.run_due(replicas[0], "rating", name, die, NOW)
    assert emitted(replicas[1], key) == []
    assert job_scheduler.run_due(replicas[1], "rating", name, emit, NOW) == 1
    assert len(emitted(replicas[1], key)) == 1


def test_cancelling_a_running_event_waits_for_it(replicas, name, schedule):
    [key] = keys(1)
    schedule(key)
    running, resume = threading.Event(), threading.Event()

    def handle(session: Session, due: Due) -> None:
        running.set()
        resume.wait(SLOW)
        emit(session, due)

    def cancel() -> bool:
        with replicas[1].transaction() as session:
            return job_scheduler.cancel(session, name, key)

    with ThreadPoolExecutor(2) as pool:
        run = pool.submit(job_scheduler.run_due, replicas[0], "rating", name, handle, NOW)
        running.wait(SLOW)
        cancelled = pool.submit(cancel)
        wait_until("it waits for the row", lambda: waits_for_a_lock(replicas[0]))
        resume.set()
        assert (run.result(), cancelled.result()) == (1, False)


def waits_for_a_lock(database: Database) -> bool:
    with database.transaction() as session:
        waiting = text("SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock' AND query LIKE 'DELETE%'")
        return bool(session.execute(waiting).scalar_one())


def test_an_event_continues_the_trace_in_which_it_was_scheduled(rating_database, name, schedule):
    [key] = keys(1)
    request_context.enter("the-request", TRACE)
    schedule(key)
    request_context.enter("another-request", None)
    job_scheduler.run_due(rating_database, "rating", name, emit, NOW)
    [envelope] = emitted(rating_database, key)
    assert envelope.correlationid == "the-request"
    assert envelope.traceparent.split("-")[1] == TRACE.split("-")[1]


def test_with_traces_on_an_event_begins_a_trace_that_names_its_request(rating_database, name, schedule):
    [key] = keys(1)
    request_context.enter("the-request", TRACE)
    schedule(key)
    with collecting() as collector, collector.exporting():
        job_scheduler.run_due(rating_database, "rating", name, emit, NOW)
    created, run = collector.spans
    assert (run.name, run.parent, run.attributes) == (f"run {name}", "", {"onehall.correlation_id": "the-request"})
    [envelope] = emitted(rating_database, key)
    assert (envelope.traceparent, created.parent) == (f"00-{run.trace}-{created.id}-01", run.id)


@pytest.mark.slow
def test_a_running_service_is_woken_when_the_time_has_come(servers, rating_database):
    """The timer of this service never runs by itself, so only the poll of the schedule can have woken it."""
    [key] = keys(1)
    with rating_database.transaction() as session:
        job_scheduler.at(session, NOW, invitations.REMINDER, key, {})

    def is_done() -> bool:
        with rating_database.transaction() as session:
            return not session.execute(text("SELECT count(*) FROM schedule WHERE key = :key"), {"key": key}).scalar()

    with running(
        ["tests.support.messaging.run_failing_rating"],
        servers.environment,
        ONEHALL_HTTP_PORT=str(servers.ports["rating"]),
    ):
        wait_until("it has run", is_done)
