"""A subscriber on a real broker handles each event once and in order, whatever fails."""

from __future__ import annotations

import errno
import json
import resource
import signal
import socket
import sqlite3
import sys
import threading
from contextlib import ExitStack, closing
from pathlib import Path
from time import monotonic
from typing import Any
from urllib.parse import urlsplit

import pika
import pytest
from pika.adapters.blocking_connection import BlockingChannel

from onehall.contracts.envelope import Envelope
from onehall.departments import (
    ApiUnreachable,
    BrokerUnreachable,
    InvalidAddress,
    MemoryDedupe,
    QueueNotFound,
    Subscriber,
    TryLater,
)
from onehall.departments.credentials import AccessToken
from onehall.departments.feed import Feed
from tests.support.messaging.department_broker import Command, Department, Proxy, Queue, event, numbers, running
from tests.support.servers.processes import SLOW, wait_until

pytestmark = pytest.mark.no_retry


def test_events_come_in_order_and_leave_the_queue(amqp_uri: str, queue: Queue) -> None:
    queue.put(*(event(number) for number in range(200)))
    department = Department()
    with running(Subscriber(amqp_uri, queue.name), department):
        wait_until("all are handled", lambda: len(department.handled) == 200)
    assert department.handled == numbers(200)
    assert queue.count() == 0


def test_the_handler_gets_the_typed_event(amqp_uri: str, queue: Queue) -> None:
    sent = event(1)
    queue.put(sent)
    received: list[Envelope] = []
    with running(Subscriber(amqp_uri, queue.name), received.append):
        wait_until("it is handled", lambda: bool(received))
    assert received == [sent]


def test_a_duplicate_is_dropped(amqp_uri: str, queue: Queue) -> None:
    twice = event(0)
    queue.put(twice, twice, event(1))
    department = Department()
    with running(Subscriber(amqp_uri, queue.name), department):
        wait_until("what follows the duplicate is handled", lambda: "N-1" in department.handled)
    assert department.handled == ["N-0", "N-1"]
    assert queue.count() == 0


def test_each_replay_of_an_event_is_handled_once(amqp_uri: str, queue: Queue) -> None:
    first = event(0)
    queue.put(first)
    queue.put(first, first, replay="r-1")
    queue.put(first, replay="r-2")
    queue.put(event(1))
    handled: list[tuple[str, str | None]] = []
    subscriber = Subscriber(amqp_uri, queue.name)
    with running(subscriber, lambda envelope: handled.append((envelope.subject, subscriber.replay))):
        wait_until("the last one is handled", lambda: len(handled) == 4)
    assert handled == [("N-0", None), ("N-0", "r-1"), ("N-0", "r-2"), ("N-1", None)]


def test_an_unreadable_message_is_a_dead_letter(amqp_uri: str, queue: Queue, caplog: pytest.LogCaptureFixture) -> None:
    queue.put(event(0), b"rubbish", event(1))
    department = Department()
    with running(Subscriber(amqp_uri, queue.name), department):
        wait_until("both are handled", lambda: len(department.handled) == 2)
    dead: list[bytes] = []
    wait_until("it is a dead letter", lambda: bool(dead.extend(queue.dead()) or dead))
    assert dead == [b"rubbish"]
    assert "see `onehall-dead list --subscription cases`" in caplog.text
    assert queue.count() == 0


def test_a_handler_that_fails_gets_the_event_again_before_the_next(amqp_uri: str, queue: Queue) -> None:
    queue.put(event(0), event(1))
    department = Department()
    department.failures = {"N-0": 2}
    with running(Subscriber(amqp_uri, queue.name, retry_seconds=(0.01,)), department):
        wait_until("both are handled", lambda: len(department.handled) == 2)
    assert department.attempts == ["N-0", "N-0", "N-0", "N-1"]


def test_an_event_is_dead_lettered_after_its_last_attempt(amqp_uri: str, queue: Queue) -> None:
    hopeless = event(0)
    queue.put(hopeless, event(1))
    department = Department()
    department.failures = {"N-0": 99}
    with running(Subscriber(amqp_uri, queue.name, tries=3, retry_seconds=(0.01,)), department):
        wait_until("the next one is handled", lambda: department.handled == ["N-1"])
    assert department.attempts == ["N-0"] * 3 + ["N-1"]
    dead: list[bytes] = []
    wait_until("it is a dead letter", lambda: bool(dead.extend(queue.dead()) or dead))
    assert [Envelope.from_json(body) for body in dead] == [hopeless]


@pytest.mark.parametrize(
    "outage",
    [
        OSError(errno.ENOSPC, "No space left"),
        OSError(errno.EDQUOT, "Quota exceeded"),
        sqlite3.OperationalError(),
        TryLater("the database is away"),
        ApiUnreachable("the API is away"),
    ],
)
def test_a_temporary_outage_costs_the_event_no_attempt(
    amqp_uri: str, queue: Queue, caplog: pytest.LogCaptureFixture, outage: Exception
) -> None:
    if isinstance(outage, sqlite3.Error):
        outage.sqlite_errorcode = sqlite3.SQLITE_FULL
    first = event(0)
    queue.put(first, event(1))
    attempts: list[str] = []

    def handle(envelope: Envelope) -> None:
        attempts.append(envelope.subject)
        if len(attempts) < 5:
            raise RuntimeError("not saved") from outage

    with running(Subscriber(amqp_uri, queue.name, tries=1, retry_seconds=(0.01,)), handle):
        wait_until("both are handled", lambda: attempts[-1:] == ["N-1"])
    assert attempts == ["N-0"] * 5 + ["N-1"]
    (message,) = (record.getMessage() for record in caplog.records if record.name.startswith("departments"))
    assert message.startswith(f"not saved ({type(outage).__name__}")
    assert str(outage) in message
    assert message.endswith(f"; the event waits until this is over: case.submitted {first.id}")
    assert queue.dead() == []


def test_an_event_is_handled_once_while_the_dedupe_store_fails(amqp_uri: str, queue: Queue) -> None:
    class Full(MemoryDedupe):
        attempts = 0

        def add(self, source: str, event_id: str) -> None:
            self.attempts += 1
            if self.attempts < 4:
                raise OSError(errno.ENOSPC, "No space left")
            super().add(source, event_id)

    queue.put(event(0), event(1))
    department = Department()
    with running(Subscriber(amqp_uri, queue.name, dedupe := Full(), retry_seconds=(0.01,)), department):
        wait_until("both are handled and remembered", lambda: dedupe.attempts == 5)
    assert department.attempts == ["N-0", "N-1"]


def test_a_custom_dedupe_store_may_return_any_truthy_value(amqp_uri: str, queue: Queue) -> None:
    class Cache:
        def __init__(self) -> None:
            self.handled: dict[str, str] = {}

        def contains(self, source: str, event_id: str) -> Any:
            return self.handled.get(f"{source} {event_id}")

        def add(self, source: str, event_id: str) -> None:
            self.handled[f"{source} {event_id}"] = "handled"

    twice = event(0)
    queue.put(twice, twice, event(1))
    department = Department()
    with running(Subscriber(amqp_uri, queue.name, Cache()), department):
        wait_until("what follows the duplicate is handled", lambda: "N-1" in department.handled)
    assert department.handled == ["N-0", "N-1"]
    assert queue.count() == 0


def test_stopping_between_two_attempts_leaves_the_event_in_the_queue(amqp_uri: str, queue: Queue) -> None:
    queue.put(event(0))
    department = Department()
    department.failures = {"N-0": 1}
    with running(Subscriber(amqp_uri, queue.name, retry_seconds=(3600,)), department):
        wait_until("it was tried once", lambda: department.attempts == ["N-0"])
    wait_until("it is in the queue again", lambda: queue.count() == 1)


def test_stopping_in_the_handler_acknowledges_its_event(amqp_uri: str, queue: Queue) -> None:
    queue.put(event(0), event(1), event(2))
    subscriber = Subscriber(amqp_uri, queue.name)
    handled: list[str] = []

    def handle(envelope: Envelope) -> None:
        handled.append(envelope.subject)
        if len(handled) == 2:
            subscriber.stop()

    subscriber.run(handle)
    assert handled == ["N-0", "N-1"]
    wait_until("the third is in the queue again", lambda: queue.count() == 1)


@pytest.mark.parametrize("stands_by", [False, True])
def test_events_left_by_a_subscriber_reach_the_next_one_in_order(amqp_uri: str, queue: Queue, stands_by: bool) -> None:
    """The subscriber has fetched some of the events and leaves them unhandled. The next subscriber may already be
    waiting."""
    queue.put(*(event(number) for number in range(100)))
    first, second = Subscriber(amqp_uri, queue.name, prefetch=20), Department()
    handled: list[str] = []

    def handle(envelope: Envelope) -> None:
        handled.append(envelope.subject)
        if len(handled) == 10:
            if stands_by:
                stack.enter_context(running(Subscriber(amqp_uri, queue.name), second))
            first.stop()

    with ExitStack() as stack:
        first.run(handle)
        if not stands_by:
            stack.enter_context(running(Subscriber(amqp_uri, queue.name), second))
        wait_until("all are handled", lambda: len(second.handled) >= 90)
    assert handled + second.handled == numbers(100)


def test_reconnecting_neither_loses_nor_duplicates_events(queue: Queue, proxy: Proxy) -> None:
    queue.put(*(event(number) for number in range(100)))
    department = Department()

    def handle(envelope: Envelope) -> None:
        department(envelope)
        if envelope.subject in ("N-10", "N-40"):
            # cut the connection before this event is acknowledged
            proxy.cut()

    with running(Subscriber(proxy.uri, queue.name, prefetch=20), handle):
        wait_until("all are handled", lambda: len(department.handled) >= 100)
    assert department.handled == numbers(100)
    assert proxy.connections == 3
    assert queue.count() == 0


def test_the_subscriber_stops_while_the_broker_is_down(queue: Queue, proxy: Proxy) -> None:
    queue.put(event(0))
    department = Department()
    with running(Subscriber(proxy.uri, queue.name), department):
        wait_until("it is handled", lambda: bool(department.handled))
        proxy.close()
        # `running` checks that the subscriber ends


@pytest.mark.slow
def test_heartbeats_go_on_while_a_handler_takes_long(queue: Queue, proxy: Proxy) -> None:
    queue.put(event(0), event(1))
    department = Department()

    def handle(envelope: Envelope) -> None:
        if envelope.subject == "N-0":
            before = proxy.heartbeats
            # the broker closes a connection after two missing heartbeats
            wait_until("two heartbeats more than the broker waits for", lambda: proxy.heartbeats > before + 4)
        department(envelope)

    with running(Subscriber(f"{proxy.uri}?heartbeat=2", queue.name), handle):
        wait_until("both are handled", lambda: len(department.handled) == 2)
    assert department.handled == ["N-0", "N-1"]
    assert proxy.connections == 1


def test_a_second_subscriber_stands_by_and_takes_over(amqp_uri: str, queue: Queue) -> None:
    first, second = Department(), Department()
    with running(Subscriber(amqp_uri, queue.name, prefetch=5), first):
        wait_until("the first one reads", lambda: queue.readers() == 1)
        take_over = running(Subscriber(amqp_uri, queue.name, prefetch=5), second)
        take_over.__enter__()
        queue.put(*(event(number) for number in range(100)))
        wait_until("the first one has read them all", lambda: len(first.handled) == 100)
    assert second.attempts == []
    queue.put(event(100))
    wait_until("the second one reads", lambda: second.handled == ["N-100"])
    take_over.__exit__(None, None, None)


def test_only_one_of_two_subscribers_that_connect_at_once_consumes(
    amqp_uri: str, queue: Queue, monkeypatch: pytest.MonkeyPatch
) -> None:
    """After a restart of the broker, two subscribers may connect at the same moment. Each event takes as long as ten
    connections, so the other subscriber has time to begin with the next one."""
    begin, barrier, busy = BlockingChannel.basic_consume, threading.Barrier(2), threading.Lock()
    handled: list[str] = []
    overlaps: list[str] = []

    def begin_together(*arguments: Any, **options: Any) -> str:
        barrier.wait(SLOW)
        return begin(*arguments, **options)

    def handle(envelope: Envelope) -> None:
        if not busy.acquire(blocking=False):
            overlaps.append(envelope.subject)
            return
        for _ in range(10):
            pika.BlockingConnection(pika.URLParameters(amqp_uri)).close()
        handled.append(envelope.subject)
        busy.release()

    monkeypatch.setattr(BlockingChannel, "basic_consume", begin_together)
    queue.put(*(event(number) for number in range(5)))
    with ExitStack() as stack:
        for _ in range(2):
            stack.enter_context(running(Subscriber(amqp_uri, queue.name), handle))
        wait_until("all are handled", lambda: len(handled) + len(overlaps) == 5)
    assert overlaps == []
    assert handled == numbers(5)


class ShortTokens:
    """Takes the place of `ClientCredentials`, without a provider. Its token is the password of the broker's account. It
    must be renewed after a short time, like a real one."""

    def __init__(self, amqp_uri: str) -> None:
        parts = urlsplit(amqp_uri)
        self.client_id, self._password = parts.username or "", parts.password or ""

    def fetch_token(self) -> AccessToken:
        return AccessToken(self._password, 0.3, monotonic() + 60)


def test_events_that_the_broker_has_requeued_are_left_to_the_other_subscriber(
    amqp_uri: str, queue: Queue, proxy: Proxy
) -> None:
    """The channel stays open, and the renewed token has a consumer of its own on it."""
    queue.put(*(event(number) for number in range(5)))
    first, second, may_end = Department(), Department(), threading.Event()

    def handle(envelope: Envelope) -> None:
        may_end.wait(SLOW)
        first(envelope)

    parts = urlsplit(proxy.uri)
    url = parts._replace(netloc=f"{parts.hostname}:{parts.port}").geturl()
    credentials: Any = ShortTokens(amqp_uri)
    with running(Subscriber(url, queue.name, credentials=credentials), handle):
        wait_until("the token was renewed", lambda: len(proxy.consumers) > 1)
        with running(Subscriber(amqp_uri, queue.name), second):
            proxy.cancel(proxy.consumers[0])
            wait_until("the other one has them all", lambda: len(second.handled) == 5)
            may_end.set()
            wait_until("the first one reads again", lambda: proxy.connections == 2)
    assert second.handled == numbers(5)
    assert first.handled == ["N-0"]


def test_an_unexpected_error_ends_the_subscriber_and_not_only_its_connection(
    amqp_uri: str, queue: Queue, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail(*_: object) -> None:
        raise ZeroDivisionError

    monkeypatch.setattr(Feed, "_read", fail)
    with pytest.raises(ZeroDivisionError):
        Subscriber(amqp_uri, queue.name).run(print)


def test_startup_errors_name_their_cause(amqp_uri: str) -> None:
    with pytest.raises(QueueNotFound, match="'nothing'"):
        Subscriber(amqp_uri, "nothing").run(print)
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
    with pytest.raises(BrokerUnreachable, match=str(port)):
        Subscriber(f"amqp://127.0.0.1:{port}", "nothing").run(print)
    with pytest.raises(InvalidAddress):
        Subscriber("broker", "nothing")


def test_the_command_prints_one_line_per_event(amqp_uri: str, queue: Queue) -> None:
    sent = [event(number) for number in range(3)]
    queue.put(*sent)
    code, output, _ = Command(amqp_uri, "--department", queue.department, "--count", "2").end()
    assert code == 0
    assert output == "".join(f"{envelope.to_json()}\n" for envelope in sent[:2])
    wait_until("the other one is in the queue again", lambda: queue.count() == 1)


def test_the_command_prints_the_replay_id(amqp_uri: str, queue: Queue) -> None:
    queue.put(event(0), replay="r-1")
    _, output, _ = Command(amqp_uri, "--department", queue.department, "--count", "1").end()
    assert json.loads(output)["replay"] == "r-1"


def test_two_subscriptions_that_share_a_file_get_an_event_each(amqp_uri: str, queue: Queue, tmp_path: Path) -> None:
    both = event(0)
    with closing(Queue(amqp_uri)) as other:
        for each in (queue, other):
            each.put(both, both, event(1))
            arguments = ("--department", each.department, "--count", "2", "--dedupe", str(tmp_path / "handled"))
            _, output, _ = Command(amqp_uri, *arguments).end()
            assert [json.loads(line)["subject"] for line in output.splitlines()] == numbers(2)


def test_the_command_warns_that_it_removes_dead_letters(amqp_uri: str, queue: Queue) -> None:
    queue.bury(event(0))
    arguments = ("--department", queue.department, "--subscription", "cases.dead", "--count", "1")
    code, output, errors = Command(amqp_uri, *arguments).end()
    assert (code, json.loads(output)["subject"]) == (0, "N-0")
    assert errors.count("`onehall-dead list --subscription cases`") == 1
    assert queue.dead() == []


@pytest.mark.slow
def test_the_command_waits_for_disk_space(amqp_uri: str, queue: Queue, tmp_path: Path) -> None:
    sent = [event(number) for number in range(3)]
    whole = "".join(f"{envelope.to_json()}\n" for envelope in sent)
    queue.put(*sent)
    path = tmp_path / "events"
    arguments = ("--department", queue.department, "--count", "3")
    # a limit for the size of files behaves like a full disk, and the test can change it
    program = f"ulimit -S -f 1; exec {sys.executable} -m onehall.departments $@ >> {path}"
    path.write_text("#" * (1_000 - len(whole) // 2) + "\n")
    command = Command(amqp_uri, *arguments, program=("bash", "-c", program, "bash"))
    assert command.process.stderr
    assert f"reading {queue.name}" in command.process.stderr.readline()
    assert "waits until" in command.process.stderr.readline()
    before, *lines = path.read_text().splitlines()
    assert [json.loads(line)["subject"] for line in lines] == numbers(len(lines))
    resource.prlimit(command.process.pid, resource.RLIMIT_FSIZE, (resource.RLIM_INFINITY, resource.RLIM_INFINITY))
    assert command.end()[0] == 0
    assert path.read_text() == f"{before}\n{whole}"
    assert queue.dead() == []


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGINT])
def test_a_signal_ends_the_command_cleanly(amqp_uri: str, queue: Queue, number: int) -> None:
    command = Command(amqp_uri, "--department", queue.department)
    queue.put(event(0))
    assert command.line()["subject"] == "N-0"
    code, output, _ = command.end(number)
    assert (code, output) == (0, "")
    assert queue.count() == 0


def test_a_dedupe_file_remembers_across_runs(amqp_uri: str, queue: Queue, tmp_path: Any) -> None:
    arguments = ("--department", queue.department, "--count", "1", "--dedupe", str(tmp_path / "handled"))
    first, second = event(0), event(1)
    queue.put(first)
    assert Command(amqp_uri, *arguments).end()[0] == 0
    queue.put(first, second)
    code, output, _ = Command(amqp_uri, *arguments).end()
    assert (code, json.loads(output)["id"]) == (0, second.id)


def test_events_that_a_killed_subscriber_had_not_acknowledged_are_redelivered(amqp_uri: str, queue: Queue) -> None:
    queue.put(*(event(number) for number in range(5)))
    program = (
        "import sys, threading\nfrom onehall import departments\n"
        "def handle(envelope): print(envelope.to_json(), flush=True); threading.Event().wait()\n"
        "departments.Subscriber(*sys.argv[1:]).run(handle)"
    )
    killed = Command(amqp_uri, program=(sys.executable, "-c", program, amqp_uri, queue.name))
    assert killed.line()["subject"] == "N-0"
    killed.end(signal.SIGKILL)
    _, output, _ = Command(amqp_uri, "--department", queue.department, "--count", "5").end()
    assert [json.loads(line)["subject"] for line in output.splitlines()] == numbers(5)


def test_events_stay_in_the_queue_when_stdout_is_closed(amqp_uri: str, queue: Queue) -> None:
    queue.put(event(0))
    command = Command(amqp_uri, "--department", queue.department)
    assert command.line()["subject"] == "N-0"
    assert command.process.stdout
    command.process.stdout.close()
    queue.put(event(1), event(2))
    assert command.process.wait(SLOW) == 1
    wait_until("what was not read is in the queue again", lambda: queue.count() == 2)
    assert command.process.stderr
    command.process.stderr.close()


def test_an_error_of_the_command_is_one_line(amqp_uri: str) -> None:
    code, output, errors = Command(amqp_uri, "--department", "nobody").end()
    assert (code, output) == (1, "")
    assert errors.startswith("onehall-subscribe: there is no queue 'dept.nobody.cases': ")
    assert errors.count("\n") == 1
