"""Events that fail are retried with backoff, and then become dead letters. Other events are not affected."""

import functools
import struct
import uuid
import zlib
from contextlib import closing
from dataclasses import replace
from datetime import UTC, datetime

import httpx2
import pika
import psycopg2
import pytest

from chassis.messaging import broker_topology
from chassis.messaging.dead_letters import DeadLetters
from chassis.relay.dead_letter_listings import describe
from cli.local import health_check
from cli.local.environment import broker_account
from onehall.contracts import topology
from onehall.contracts.envelope import CONTENT_TYPE, Envelope
from onehall.contracts.events import CaseClosed, EvidenceAnswered, RatingGiven
from tests.support.rating.queues import DELAYS, QUEUE
from tests.support.servers.processes import SLOW, running, wait_until
from tests.support.servers.read_only_database import new_sessions_read_only

pytestmark = pytest.mark.no_retry

ANSWERS = replace(topology.service_queue("rating", topology.ANSWERS), retry_delays=DELAYS, most_bytes=100_000)
MODULE = ["tests.support.messaging.run_failing_answers"]


@pytest.fixture(scope="module")
def log(tmp_path_factory):
    return tmp_path_factory.mktemp("rating") / "log"


@pytest.fixture(scope="module")
def rating(servers, amqp_uri, log):
    with closing(pika.BlockingConnection(pika.URLParameters(amqp_uri))) as connection:
        broker_topology.declare(connection.channel(), [QUEUE, ANSWERS])
    port = servers.ports["rating"]
    settings = {"ONEHALL_HTTP_PORT": str(port)}
    with log.open("wb") as output, running(MODULE, servers.environment, log=output, **settings) as process:
        yield process


@pytest.fixture
def channel(amqp_uri, rating):
    with closing(pika.BlockingConnection(pika.URLParameters(amqp_uri))) as connection:
        channel = connection.channel()
        broker_topology.declare(channel, [QUEUE])
        channel.queue_purge(QUEUE.dead)
        yield channel


@pytest.fixture
def publish(channel):
    def publish(number: str, sequence: int = 1) -> Envelope:
        data = CaseClosed(number, "residence-permit", "civil-affairs", "511602", "confirmation", "somebody", "approved")
        envelope = Envelope(str(uuid.uuid4()), sequence, datetime.now(UTC), "web", "officer", data)
        properties = pika.BasicProperties(content_type=CONTENT_TYPE, delivery_mode=2)
        channel.basic_publish(topology.exchange("cases"), data.routing_key, envelope.to_json().encode(), properties)
        return envelope

    return publish


@pytest.fixture
def done(servers):
    """A function that returns up to which number in its history `rating` has handled the events of a case."""

    def done(number: str) -> int:
        url = servers.environment["ONEHALL_RATING_DATABASE_URL"]
        with closing(psycopg2.connect(url)) as connection, connection.cursor() as cursor:
            cursor.execute("SELECT coalesce(max(sequence), 0) FROM inbox_cursor WHERE subject = %s", (number,))
            return cursor.fetchone()[0]

    return done


def depth(channel, name: str) -> int:
    return channel.queue_declare(name, passive=True).method.message_count


def a_number(prefix: str = "good") -> str:
    return f"{prefix}-{uuid.uuid4().hex}"


@pytest.mark.slow
def test_many_failing_events_reach_the_dead_letters_and_a_good_one_behind_them_is_handled(channel, publish, done):
    for _ in range(60):
        publish(a_number("fail"))
    good = publish(a_number())
    wait_until("the good one is handled", lambda: done(good.subject) == 1)
    wait_until("all 60 are dead letters", lambda: depth(channel, QUEUE.dead) == 60)


@pytest.mark.slow
def test_an_event_that_fails_once_is_handled_at_its_second_attempt(channel, publish, done):
    event = publish(a_number("once"))
    wait_until("it is handled", lambda: done(event.subject) == 1)
    assert depth(channel, QUEUE.dead) == 0


@pytest.mark.slow
def test_a_handler_that_is_interrupted_counts_as_failed(publish, done):
    event = publish(a_number("interrupted"))
    wait_until("it is handled", lambda: done(event.subject) == 1)


@pytest.mark.attack("a message's encoding, compression or headers make a service hang or crash")
def test_a_message_marked_as_compressed_is_never_decompressed(channel, publish, done):
    """Sources of evidence publish to the bus, and a few of their bytes must not fill the memory of a service."""
    event = publish(a_number())
    wait_until("an event is handled", lambda: done(event.subject) == 1)
    packed = zlib.compress(replace(event, sequence=2).to_json().encode())
    properties = pika.BasicProperties(content_type=CONTENT_TYPE, headers={"compression": "gzip"})
    channel.basic_publish(topology.exchange("cases"), event.data.routing_key, packed, properties)
    wait_until("it is a dead letter", lambda: depth(channel, QUEUE.dead) == 1)
    assert done(event.subject) == 1


class Headers(pika.BasicProperties):
    """Properties of a message with a header that contains exactly these bytes. The library pika would not write them
    itself."""

    def __init__(self, value: bytes) -> None:
        super().__init__()
        self._value = value

    def encode(self) -> list[bytes]:
        return [struct.pack(">H", self.FLAG_HEADERS), table(self._value)]


def table(value: bytes) -> bytes:
    return struct.pack(">I", len(value) + 2) + b"\x01h" + value


def nested(depth: int) -> bytes:
    return functools.reduce(lambda value, _: b"F" + table(value), range(depth), b"V")


@pytest.mark.attack("a message's encoding, compression or headers make a service hang or crash")
@pytest.mark.parametrize(
    "properties",
    [
        pika.BasicProperties(content_encoding="punycode"),
        Headers(b"T" + struct.pack(">Q", 10**12)),
        Headers(nested(2_000)),
    ],
    ids=["an encoding that takes minutes", "a time after the year 9999", "headers in headers"],
)
def test_hostile_message_properties_neither_block_nor_crash_a_service(channel, publish, done, rating, properties):
    channel.basic_publish(topology.exchange("cases"), "case.closed.-.-.-.-", b"a" * 1_000_000, properties)
    event = publish(a_number())
    wait_until("the next one is handled", lambda: done(event.subject) == 1)
    wait_until("it is a dead letter", lambda: depth(channel, QUEUE.dead) == 1)
    assert rating.poll() is None


@pytest.fixture
def answer(channel):
    """A function that publishes an event in the way in which sources answer requests for evidence. It may be an event
    of another type. The function returns the body of the message."""
    channel.queue_purge(ANSWERS.dead)

    def answer(data, correlation=None, **properties) -> bytes:
        envelope = Envelope(str(uuid.uuid4()), 1, datetime.now(UTC), "web", "program", data, correlationid=correlation)
        body = envelope.to_json().encode()
        sent_as = "evidence.answered.civil-affairs.-.-.-"
        channel.basic_publish(topology.exchange(topology.ANSWERS), sent_as, body, pika.BasicProperties(**properties))
        return body

    return answer


@pytest.fixture
def counted(servers, rating):
    """A function that returns how many events from a `source` had this outcome in `rating`. By default, the source is
    the queue with answers to requests for evidence."""
    port = servers.ports["rating"]
    wait_until("it runs", lambda: health_check.status_of(port, "/healthz"))

    def counted(outcome: str, source: str = "answers") -> float:
        metrics = httpx2.get(f"http://127.0.0.1:{port}/metrics", timeout=SLOW).text
        line = f'onehall_consumer_events_total{{outcome="{outcome}",service="rating",source="{source}"}} '
        return sum(float(each.removeprefix(line)) for each in metrics.splitlines() if each.startswith(line))

    return counted


@pytest.mark.attack("a source forges its sender, or sends an internal type of message")
def test_a_forged_message_is_dropped_and_not_dead_lettered(channel, answer, counted):
    before = counted("forged")
    rating = RatingGiven(a_number(), "x", "civil-affairs", "511602", "confirmation", "somebody", 5)
    answer(rating, headers={"compression": "gzip"})
    answer(rating, content_encoding="punycode")
    wait_until("both are dropped", lambda: counted("forged") == before + 2)
    assert depth(channel, ANSWERS.dead) == 0


@pytest.mark.attack("a source pushes out the dead letters of others")
@pytest.mark.slow
def test_a_failing_answer_is_retried_until_the_dead_letter_queue_has_room(channel, answer, counted):
    large = b"x" * (ANSWERS.most_bytes + 1)
    channel.basic_publish(ANSWERS.back, ANSWERS.dead, large)
    before = counted("dead")
    body = answer(EvidenceAnswered("a request", "civil-affairs", "sealed"), headers={"x": "y"})
    wait_until("it was refused and has failed again", lambda: counted("dead") >= before + 2)
    assert channel.basic_get(ANSWERS.dead, auto_ack=True)[2] == large
    wait_until("it is a dead letter", lambda: depth(channel, ANSWERS.dead) == 1)
    _, properties, found = channel.basic_get(ANSWERS.dead, auto_ack=True)
    assert (found, "x" in properties.headers) == (body, False)


@pytest.mark.slow
def test_the_correlation_id_of_a_source_is_not_logged(answer, counted, log):
    before = counted("dead")
    answer(EvidenceAnswered("a request", "civil-affairs", "sealed"), "Chen Xiaomei 11010519491231002X")
    wait_until("it has failed", lambda: counted("dead") > before)
    assert "ZeroDivisionError" in log.read_text()
    assert "Xiaomei" not in log.read_text()


@pytest.mark.slow
def test_successors_wait_for_an_event_that_fails_and_follow_it(channel, publish, done):
    number = a_number("once")
    for sequence in (3, 2, 1):
        publish(number, sequence)
    wait_until("all three are handled", lambda: done(number) == 3)


@pytest.mark.slow
def test_successors_of_a_dead_letter_stay_parked(channel, publish, done, servers):
    number = a_number("fail")
    publish(number, 1)
    publish(number, 2)
    wait_until("the first is a dead letter", lambda: depth(channel, QUEUE.dead) == 1)
    assert done(number) == 0


@pytest.mark.slow
@pytest.mark.parametrize("queue", [QUEUE, ANSWERS], ids=["of a service", "from outside"])
def test_a_dead_letter_tells_its_attempts_and_the_class_of_its_error(channel, publish, answer, queue):
    if queue is QUEUE:
        publish(a_number("fail"))
    else:
        answer(EvidenceAnswered("a request", "civil-affairs", "sealed"), headers={"x-error": "Forged"})
    wait_until("it is a dead letter", lambda: depth(channel, queue.dead) == 1)
    letters = DeadLetters(channel, queue)
    [letter] = letters.take_each()
    letters.discard(letter)
    listed = describe(letter)
    assert (listed["cause"], listed["attempts"], listed["error"]) == ("failed", len(DELAYS) + 1, "ZeroDivisionError")


@pytest.mark.slow
def test_a_retry_queue_that_was_deleted_loses_nothing(channel, publish, done, counted):
    before = counted("retried", "cases")
    channel.queue_delete(QUEUE.retry(DELAYS[0]))
    event = publish(a_number("once"))
    wait_until("it has failed", lambda: counted("retried", "cases") == before + 1)
    broker_topology.declare(channel, [QUEUE])  # as the relay does when it notices the loss
    wait_until("it is handled after all", lambda: done(event.subject) == 1)


@pytest.mark.slow
def test_a_service_waits_for_a_missing_queue_and_consumes_the_others(channel, publish, done, answer, counted, servers):
    port = servers.ports["rating"]
    channel.queue_delete(QUEUE.name)
    wait_until("it says that it does not hear all", lambda: health_check.status_of(port, "/readyz") == 503)
    assert health_check.status_of(port, "/healthz") == 200
    before = counted("dead")
    answer(EvidenceAnswered("a request", "civil-affairs", "sealed"))
    wait_until("an answer has failed for good", lambda: counted("dead") > before)
    broker_topology.declare(channel, [QUEUE])
    event = publish(a_number())
    wait_until("it is handled", lambda: done(event.subject) == 1)
    assert health_check.status_of(port, "/readyz") == 200


@pytest.mark.slow
@pytest.mark.parametrize(("service", "queue"), [("identity", "identity.rating"), ("rating", "rating.identity")])
def test_a_service_is_ready_while_a_queue_waits_for_its_new_relay(servers, channel, tmp_path, service, queue):
    port, log = servers.ports[service] + 1, tmp_path / "log"
    with (
        log.open("wb") as output,
        running([f"services.{service}"], servers.environment, log=output, ONEHALL_HTTP_PORT=str(port)),
    ):
        wait_until("it waits", lambda: f"the queue {queue} does not exist yet" in log.read_text())
        wait_until("it is ready all the same", lambda: health_check.status_of(port, "/readyz") == 200)


@pytest.mark.slow
def test_a_service_whose_account_may_read_nothing_is_not_ready(servers, channel, tmp_path):
    account = broker_account("operator", servers.ports, servers.secret, {})["AMQP_URI"]
    port = servers.ports["rating"] + 1
    log = tmp_path / "log"
    with (
        log.open("wb") as output,
        running(MODULE, servers.environment, log=output, AMQP_URI=account, ONEHALL_HTTP_PORT=str(port)),
    ):
        wait_until("it says why", lambda: f"may not read the queue {QUEUE.name}" in log.read_text())
        assert health_check.status_of(port, "/readyz") == 503


@pytest.mark.slow
def test_a_read_only_database_costs_no_attempt(channel, publish, done, servers, counted):
    url = servers.environment["ONEHALL_RATING_DATABASE_URL"]
    retried, failed = counted("retried", "cases"), count_failed_handlers(servers)
    with new_sessions_read_only(url):
        _end_other_sessions(url)
        event = publish(a_number())
        wait_until(
            "it has failed more often than it has attempts",
            lambda: count_failed_handlers(servers) > failed + len(DELAYS) + 1,
        )
    assert counted("retried", "cases") == retried
    wait_until("it is handled", lambda: done(event.subject) == 1)
    assert depth(channel, QUEUE.dead) == 0


def count_failed_handlers(servers) -> float:
    metrics = httpx2.get(f"http://127.0.0.1:{servers.ports['rating']}/metrics", timeout=SLOW).text
    line = 'onehall_entrypoint_total{entrypoint="on_case_closed",outcome="failed",service="rating"} '
    return float(metrics.partition(line)[2].split()[0])


def _end_other_sessions(url: str) -> None:
    with closing(psycopg2.connect(url)) as connection, connection.cursor() as cursor:
        cursor.execute(
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
            " WHERE datname = current_database() AND usename = current_user AND pid <> pg_backend_pid()"
        )


def test_the_process_survived_all_tests(rating):
    assert rating.poll() is None
