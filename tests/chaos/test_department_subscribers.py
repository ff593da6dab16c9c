"""A department's subscriber in trouble: a poison message crashes it each time, or its database is down for a night."""

from __future__ import annotations

import json
import sys
from collections.abc import Iterator
from contextlib import ExitStack, closing
from pathlib import Path
from typing import Any

import psycopg2
import pytest

from cli.local.platform import Platform
from onehall.contracts.envelope import Envelope
from onehall.contracts.topology import DELIVERY_LIMIT
from onehall.departments import Subscriber, TryLater
from tests.support.messaging.department_broker import Command, Proxy, Queue, event, numbers, running
from tests.support.servers.processes import SLOW, wait_until

pytestmark = pytest.mark.long

MORE_THAN_PREFETCH = 80

DYING = """
import os, signal, sys
from onehall.departments import SqliteDedupe, Subscriber

def handle(envelope):
    print(envelope.subject, flush=True)
    if envelope.subject == "N-3":
        os.kill(os.getpid(), signal.SIGKILL)
    if envelope.subject == "the last":
        subscriber.stop()

while os.fork():
    if os.wait()[1] == 0:
        sys.exit()
subscriber = Subscriber(*sys.argv[1:3], SqliteDedupe(sys.argv[3]))
subscriber.run(handle)
"""
"""It restarts whenever it was killed."""


@pytest.fixture
def queue(platform: Platform) -> Iterator[Queue]:
    with closing(Queue(platform.environment["AMQP_URI"])) as queue:
        yield queue


def test_only_the_event_that_crashes_the_subscriber_becomes_a_dead_letter(
    platform: Platform, queue: Queue, tmp_path: Path
) -> None:
    queue.put(*(event(number) for number in range(MORE_THAN_PREFETCH)))
    uri = platform.environment["AMQP_URI"]
    process = Command(uri, uri, queue.name, str(tmp_path / "handled"), program=(sys.executable, "-c", DYING))
    dead: list[bytes] = []
    wait_until("there is a dead letter", lambda: bool(dead.extend(queue.dead()) or dead), 2 * SLOW)
    queue.put(event(0, subject="the last"))
    code, output, _ = process.end()
    handled = output.splitlines()
    assert [json.loads(body)["subject"] for body in dead + queue.dead()] == ["N-3"]
    # after a restart, it may take two deliveries until it reads the event alone
    assert handled.count("N-3") > DELIVERY_LIMIT // 2
    others = [subject for subject in numbers(MORE_THAN_PREFETCH) if subject != "N-3"]
    assert [subject for subject in handled if subject != "N-3"] == [*others, "the last"]
    assert (code, queue.count()) == (0, 0)


def test_a_long_database_outage_loses_and_duplicates_nothing(platform: Platform, queue: Queue) -> None:
    """The pauses are short, and the connection is lost as often as the broker requeues an event in a night."""
    server, max_attempts, attempts = platform.environment["ONEHALL_RATING_DATABASE_URL"], 5, 0

    def handle(envelope: Envelope) -> None:
        nonlocal attempts
        attempts += 1
        try:
            execute(database.uri, "INSERT INTO steps (subject) VALUES (%s) RETURNING id", envelope.subject)
        except psycopg2.OperationalError as error:
            raise TryLater("the database is away") from error

    def steps() -> list[str]:
        return [subject for _, subject in execute(server, "SELECT id, subject FROM steps ORDER BY id")]

    execute(server, "CREATE TABLE steps (id serial, subject text); SELECT 1")
    with ExitStack() as stack:
        stack.callback(execute, server, "DROP TABLE steps; SELECT 1")
        database = stack.enter_context(closing(Proxy(server)))
        broker_proxy = stack.enter_context(closing(Proxy(platform.environment["AMQP_URI"])))
        stack.enter_context(
            running(Subscriber(broker_proxy.uri, queue.name, tries=max_attempts, retry_seconds=(0.01,)), handle)
        )
        queue.put(event(0))
        wait_until("it works", lambda: steps() == ["N-0"])
        database.close()
        queue.put(*(event(number) for number in range(1, MORE_THAN_PREFETCH)))
        for _ in range(16):
            enough = attempts + max_attempts + 1
            wait_until("it was tried more often than what fails", lambda enough=enough: attempts >= enough)
            broker_proxy.cut()
        database = stack.enter_context(closing(Proxy(server)))
        wait_until("the last one is handled", lambda: steps()[-1] == f"N-{MORE_THAN_PREFETCH - 1}")
        assert steps() == numbers(MORE_THAN_PREFETCH)
    assert queue.dead() == []
    assert queue.count() == 0


def execute(url: str, statement: str, *values: str) -> list[tuple[Any, ...]]:
    with closing(psycopg2.connect(url)) as connection, connection, connection.cursor() as cursor:
        cursor.execute(statement, values)
        return cursor.fetchall()
