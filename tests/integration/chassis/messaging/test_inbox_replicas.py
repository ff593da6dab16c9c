"""The order of each case through a real broker: two replicas, retries, dead letters, and an operator who looks at them
and decides."""

import json
import os
import random
import subprocess
import sys
import uuid
from contextlib import ExitStack, closing
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

import httpx2
import pika
import pytest
from sqlalchemy import text

from chassis.messaging import broker_topology
from onehall.contracts import topology
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import CaseClosed
from tests.support.rating.queues import QUEUE
from tests.support.servers.command_line import call_command, read_table, run_command
from tests.support.servers.processes import SLOW, kill, wait_until

pytestmark = pytest.mark.slow

LENGTH, BAD = 4, 2
"""How many events each case has, and the number of the event that cannot be handled in some of the cases until an error
is fixed."""


@dataclass
class Replicas:
    """Two processes of `rating`. While the file `broken` exists, their handler fails for some events."""

    ports: list[int]
    logs: list[Path]
    broken: Path

    def parked(self) -> float:
        """Return how many events are parked, according to the metrics. Each replica counts them at another time, so
        take the larger number."""
        pages = [httpx2.get(f"http://127.0.0.1:{port}/metrics", timeout=SLOW).text for port in self.ports]
        lines = [line for page in pages for line in page.splitlines() if line.startswith("onehall_inbox_parked{")]
        return max((float(line.split()[-1]) for line in lines), default=0)

    def logged(self) -> list[dict[str, object]]:
        lines = [line for log in self.logs for line in log.read_text().splitlines()]
        return [json.loads(line) for line in lines if line.startswith("{")]


@pytest.fixture
def replicas(servers, rating_database, tmp_path, channel):
    with rating_database.transaction() as session:
        session.execute(text("CREATE TABLE an_effect (id bigserial PRIMARY KEY, subject text, sequence integer)"))
    broken = tmp_path / "broken"
    ports = [servers.ports["rating"], servers.ports["notify"]]
    logs = [tmp_path / f"{port}.log" for port in ports]
    with ExitStack() as stack:
        for port, log in zip(ports, logs, strict=True):
            environment = os.environ | servers.environment
            environment |= {"ONEHALL_HTTP_PORT": str(port), "ONEHALL_TEST_BROKEN": str(broken)}
            command = [sys.executable, "-m", "tests.support.messaging.run_failing_rating"]
            output = stack.enter_context(log.open("wb"))
            stack.callback(kill, subprocess.Popen(command, env=environment, stderr=output))
        wait_until("both consume", lambda: channel.queue_declare(QUEUE.name, passive=True).method.consumer_count == 2)
        yield Replicas(ports, logs, broken)
    with rating_database.transaction() as session:
        session.execute(text("DROP TABLE an_effect"))


@pytest.fixture
def channel(amqp_uri):
    with closing(pika.BlockingConnection(pika.URLParameters(amqp_uri))) as connection:
        channel = connection.channel()
        broker_topology.declare(channel, [QUEUE])
        for name in QUEUE.parts:
            channel.queue_purge(name)
        yield channel


@pytest.fixture
def effects(rating_database):
    def effects(subject):
        with rating_database.transaction() as session:
            statement = text("SELECT sequence FROM an_effect WHERE subject = :subject ORDER BY id")
            return list(session.execute(statement, {"subject": subject}).scalars())

    return effects


@pytest.fixture
def onehall(servers):
    def run(*arguments):
        return run_command(servers.environment, "events", *arguments).splitlines()

    return run


def event(subject, sequence, trace_id):
    closed = CaseClosed(subject, "residence-permit", "civil-affairs", "511602", "confirmation", "somebody", "approved")
    traceparent = f"00-{trace_id}-00f067aa0ba902b7-01"
    return Envelope(str(uuid.uuid4()), sequence, datetime.now(UTC), "web", "officer", closed, traceparent)


def test_a_dead_letter_blocks_its_case_in_every_replica_until_redriven_or_discarded(
    servers, replicas, channel, effects, onehall
):
    trace_id = uuid.uuid4().hex
    good = [f"told-good-{uuid.uuid4().hex}" for _ in range(4)]
    redriven, discarded = (f"told-bad-{uuid.uuid4().hex}" for _ in range(2))
    replicas.broken.touch()
    events = [event(s, n, trace_id) for s in (*good, redriven, discarded) for n in range(1, LENGTH + 1)]
    duplicates = [envelope for envelope in events if envelope.sequence != BAD]
    everything = [*events, *duplicates]
    random.shuffle(everything)
    for envelope in everything:
        channel.basic_publish(topology.exchange("cases"), envelope.data.routing_key, envelope.to_json().encode("utf-8"))

    for subject in good:
        wait_until("a good case is done", lambda subject=subject: effects(subject) == [1, 2, 3, 4])
    wait_until("two dead letters", lambda: channel.queue_declare(QUEUE.dead, passive=True).method.message_count == 2)
    assert effects(redriven) == effects(discarded) == [1]

    # the commands show dead letters and parked events, and the metric counts the parked ones
    letters = [json.loads(line) for line in onehall("list-dead", "--subscriber", "rating", "--json")]
    assert {(letter["subject"], letter["sequence"]) for letter in letters} == {(redriven, 2), (discarded, 2)}
    assert {letter["error"] for letter in letters} == {"ZeroDivisionError"}
    assert [json.loads(line) for line in onehall("list-dead", "--subscriber", "rating")] == letters
    for command in ("list-dead", "list-parked"):
        table = read_table(call_command(servers.environment, "events", command, is_terminal=True)[1])
        assert {redriven, discarded} <= {row["SUBJECT"] for row in table}
    parked = {(event["subject"], event["sequence"]) for event in map(json.loads, onehall("list-parked"))}
    assert {(subject, sequence) for subject in (redriven, discarded) for sequence in (3, 4)} <= parked
    wait_until("the metric tells", lambda: replicas.parked() >= 4)
    # each line about a failure names the trace in which it happened
    failures = [line for line in replicas.logged() if trace_id in str(line["traceparent"])]
    assert {line["process"] for line in failures} == {"rating"}

    replicas.broken.unlink()
    onehall("redrive", "--subscriber", "rating", "--case", redriven)
    wait_until("its case goes on in order", lambda: effects(redriven) == [1, 2, 3, 4])
    assert effects(discarded) == [1]
    onehall("discard", "--subscriber", "rating", "--case", discarded)
    wait_until("its case goes on without it", lambda: effects(discarded) == [1, 3, 4])
    assert onehall("list-dead", "--subscriber", "rating") == []
