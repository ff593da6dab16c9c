"""Poison messages: an event that crashes its consumer each time. Only this event comes near the delivery limit, whoever
consumes it."""

import signal
import sys
import uuid
from contextlib import closing
from datetime import UTC, datetime

import pika
import pytest

from chassis.messaging import broker_topology
from onehall.contracts import topology
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import CaseClosed
from onehall.departments import Subscriber, connecting
from tests.support.factories.webhooks import events, new_case
from tests.support.messaging.department_broker import Command, Department, event, numbers
from tests.support.messaging.department_broker import running as subscribing
from tests.support.servers.processes import Failpoint, kill, running, wait_until

pytestmark = pytest.mark.slow

MANY = topology.DELIVERY_LIMIT // 2


@pytest.fixture
def deliver(amqp_uri):
    """A function that reads all events of a queue several times and never acknowledges them, as a consumer does that
    crashes each time. It returns how often each event had been delivered before the last time."""

    def deliver(queue: str, count: int, times: int) -> list[int]:
        for _ in range(times):
            connection = pika.BlockingConnection(pika.URLParameters(amqp_uri))
            found = []
            connection.channel().basic_consume(queue, lambda *message, found=found: found.append(message[2]))
            wait_until("it has them", lambda: connection.process_data_events(0.1) or len(found) == count)  # noqa: B023
            connecting.close(connection)
        return [(each.headers or {}).get("x-delivery-count", 0) for each in found]

    return deliver


def test_the_webhook_dispatcher_handles_a_poison_message_in_isolation(
    webhook_settings, hooks, endpoint, deliver, tmp_path
):
    hook = hooks.add(endpoint.url)
    hook.publish(events(new_case(), 5))
    deliver(hook.queue.name, 5, MANY)
    failpoint = Failpoint("webhooks.saved", tmp_path)
    with running(["chassis.webhooks", "cases"], webhook_settings, **failpoint.environment) as dispatcher:
        failpoint.wait()
        kill(dispatcher)
    assert deliver(hook.queue.name, 5, 1) == [MANY] * 4 + [MANY + 1]
    with running(["chassis.webhooks", "cases"], webhook_settings):
        wait_until("all are delivered", lambda: hook.statuses() == ["delivered"] * 5)


def test_a_department_subscriber_handles_a_poison_message_in_isolation(amqp_uri, queue, proxy, deliver):
    queue.put(*(event(number) for number in range(5)))
    deliver(queue.name, 5, MANY)
    program = (
        "import sys, threading\nfrom onehall import departments\n"
        "def handle(envelope): print(envelope.to_json(), flush=True); threading.Event().wait()\n"
        "departments.Subscriber(*sys.argv[1:]).run(handle)"
    )
    killed = Command(amqp_uri, program=(sys.executable, "-c", program, amqp_uri, queue.name))
    assert killed.line()["subject"] == "N-0"
    killed.end(signal.SIGKILL)
    # it had fetched all of them before it saw how often they had come back
    assert deliver(queue.name, 5, 1) == [MANY + 1] * 4 + [MANY + 2]
    queue.put(*(event(number) for number in range(5, 20)))
    department = Department()
    with subscribing(Subscriber(proxy.uri, queue.name), department):
        wait_until("all are handled", lambda: len(department.handled) == 20)
        wait_until("it fetches many again", lambda: proxy.connections == 3)
    assert department.handled == [*numbers(5)[1:], "N-0", *numbers(20)[5:]]


def test_a_service_handles_a_poison_message_in_isolation(servers, amqp_uri, deliver, tmp_path):
    queue = topology.service_queue("rating", "cases")
    with closing(pika.BlockingConnection(pika.URLParameters(amqp_uri))) as connection:
        channel = connection.channel()
        broker_topology.declare(channel, [queue])
        channel.queue_purge(queue.name)
        for _ in range(5):
            data = CaseClosed(uuid.uuid4().hex, "residence-permit", "civil-affairs", "511602", "-", "who", "approved")
            event = Envelope(str(uuid.uuid4()), 1, datetime.now(UTC), "web", "officer", data)
            channel.basic_publish(queue.back, queue.name, event.to_json().encode())
        deliver(queue.name, 5, MANY)
        settings = {"ONEHALL_HTTP_PORT": str(servers.ports["rating"])}
        failpoint = Failpoint("committed.case.closed", tmp_path)
        with running(["services.rating"], servers.environment, **settings, **failpoint.environment) as service:
            failpoint.wait()
            kill(service)
        assert deliver(queue.name, 5, 1) == [MANY] * 4 + [MANY + 1]
        with running(["services.rating"], servers.environment, **settings):
            wait_until("all are handled", lambda: queue_counts(channel, queue.name) == (0, 1))


def queue_counts(channel, queue: str) -> tuple[int, int]:
    """Return how many messages wait in the queue, and how many consumers it has."""
    found = channel.queue_declare(queue, passive=True).method
    return found.message_count, found.consumer_count
