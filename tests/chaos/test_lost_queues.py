"""A queue or a binding is deleted while events flow: detected, redeclared, reported by a metric, its subscriber
replayed."""

import re
import time
from contextlib import contextmanager

import httpx2
import pika
import pytest

from chassis.messaging import broker_topology
from chassis.relay.stuck_queues import STUCK_SECONDS
from onehall.contracts import topology
from tests.chaos.support.faults import flush_queue_metadata, programs_of, stopped
from tests.chaos.support.load import under_load
from tests.support.servers.processes import SLOW, wait_until

pytestmark = pytest.mark.long

SERVICE = topology.service_queue("notify", "cases")
DEPARTMENT = topology.subscription_queue("civil-affairs", "cases")
ANSWERS = topology.service_queue("cases", topology.ANSWERS)


@contextmanager
def broker_channel(platform):
    connection = pika.BlockingConnection(pika.URLParameters(platform.environment["AMQP_URI"]))
    try:
        yield connection.channel()
    finally:
        connection.close()


def relay_metric(platform, series):
    port = programs_of(platform, "relay-cases")[0].port
    metrics = httpx2.get(f"http://127.0.0.1:{port}/metrics").raise_for_status().text
    found = re.search(rf"^{re.escape(series)} (\S+)", metrics, re.MULTILINE)
    return float(found[1]) if found else 0.0


def restored(platform, queue):
    """The metric behind the alert QueueRestored."""
    return relay_metric(platform, f'onehall_queue_restored_total{{queue="{queue.name}"}}')


def restart_broker(platform):
    """Return when the relay has checked the queues. At its first check, it cannot tell lost parts from new ones."""
    flush_queue_metadata(platform)
    platform.restart("broker")
    now = time.time()
    last_check = 'onehall_relay_looked_timestamp{source="cases"}'
    wait_until("the relay has looked", lambda: relay_metric(platform, last_check) > now)


@pytest.mark.parametrize("queue", [SERVICE, DEPARTMENT], ids=["service", "department"])
def test_a_lost_queue_is_redeclared_and_its_subscriber_gets_what_it_missed(platform, people, ledger, queue):
    before = restored(platform, queue)
    with under_load(people) as load, broker_channel(platform) as channel:
        channel.queue_delete(queue.name)
        wait_until(f"{queue.name} is found missing", lambda: restored(platform, queue) > before)
        load.wait_for_more(10)
    ledger.require_one_effect_each(load.cases)


def test_a_queue_with_damaged_files_is_replaced_and_its_subscriber_gets_what_it_missed(platform, people, ledger):
    flush_queue_metadata(platform)
    before = restored(platform, SERVICE)
    with under_load(people) as load:
        with stopped(platform, "broker"):
            damage(platform, SERVICE.name)
            load.wait_for_more(10)
        wait_until("it is replaced", lambda: restored(platform, SERVICE) > before, STUCK_SECONDS + SLOW)
        load.wait_for_more(10)
    ledger.require_one_effect_each(load.cases)

    # the new queue outlives a restart
    before = restored(platform, SERVICE)
    restart_broker(platform)
    ledger.require_one_effect_each({people.file_until_answered()})
    assert restored(platform, SERVICE) == before


def test_a_damaged_queue_is_refilled_though_its_dead_letter_queue_is_damaged_too(platform, people, ledger):
    """The relay asks which dead letters are left before it fills a queue. They stay until an operator deletes them."""
    first = people.file_until_answered()
    ledger.require_one_effect_each({first})
    flush_queue_metadata(platform)
    before = restored(platform, SERVICE)
    with stopped(platform, "broker"):
        damage(platform, SERVICE.name)
        damage(platform, SERVICE.dead)
        # what the relay saves if this event is a dead letter
        ledger.execute(
            "cases",
            "INSERT INTO queue_dead_letters (queue, handled, except_last, positions)"
            " SELECT %s, (SELECT max(position) FROM outbox), 0, ARRAY[min(position)] FROM outbox WHERE subject = %s",
            SERVICE.name,
            first,
        )
    cases = {first, people.file_until_answered()}
    try:
        wait_until("it is replaced", lambda: restored(platform, SERVICE) > before, STUCK_SECONDS + SLOW)
        wait_until("notify has heard all", lambda: not ledger.lost("notify", cases), STUCK_SECONDS + SLOW)
    finally:
        # twice, as the runbook says
        for _ in range(2):
            with broker_channel(platform) as channel:
                channel.queue_delete(SERVICE.dead)
                wait_until("it is there", lambda: broker_topology.exists(channel.connection, SERVICE.dead))
    ledger.require_one_effect_each(cases)


def test_a_damaged_queue_that_must_not_be_replaced_blocks_no_other(platform, people, ledger):
    """Evidence replies are stored nowhere else, so their queue stays until an operator deletes it."""
    flush_queue_metadata(platform)
    with stopped(platform, "broker"):
        damage(platform, ANSWERS.name)
    cases = [people.file_until_answered() for _ in range(3)]
    for number in cases:
        people.close(number)
        wait_until("the case is rated", lambda number=number: people.rate(number).is_success)
    for number in cases:
        wait_until("its history says so", lambda number=number: "case.rated" in _events(people, number))
    # twice, as the runbook says
    for _ in range(2):
        with broker_channel(platform) as channel:
            channel.queue_delete(ANSWERS.name)
            wait_until_answers_are_read(channel)
    restart_broker(platform)
    with broker_channel(platform) as channel:
        wait_until_answers_are_read(channel)
    ledger.require_one_effect_each(cases)


def wait_until_answers_are_read(channel):
    wait_until("it is there", lambda: broker_topology.exists(channel.connection, ANSWERS.name))
    wait_until("cases reads it", lambda: channel.queue_declare(ANSWERS.name, passive=True).method.consumer_count)


def _events(people, number):
    return [entry["event"] for entry in people.history(number)]


def damage(platform, queue):
    """Leave the queue's settings empty, as a full disk does. The broker then cannot start the queue."""
    found = [
        path
        for path in platform.state.broker.glob("data/*/quorum/*/*/config")
        if f'queue,<<"{queue}">>' in "".join(path.read_text(errors="replace").split())
    ]
    assert len(found) == 1
    found[0].write_bytes(b"")


def test_a_lost_queue_of_evidence_replies_is_redeclared_and_consumed(platform, ledger):
    """What was in it only its senders have: they hear that they are overdue."""
    before = restored(platform, ANSWERS)
    with broker_channel(platform) as channel:
        channel.queue_delete(ANSWERS.name)
        wait_until("it is found missing", lambda: restored(platform, ANSWERS) > before)
        # it is reported a moment before it is done
        wait_until_answers_are_read(channel)


@pytest.mark.parametrize("queue", [SERVICE, DEPARTMENT], ids=["service", "department"])
def test_a_lost_binding_is_restored_and_its_subscriber_gets_what_it_missed(platform, people, ledger, queue):
    before = restored(platform, queue)
    with under_load(people) as load, broker_channel(platform) as channel:
        for pattern in bindings(platform, queue):
            channel.queue_unbind(queue.name, topology.exchange(queue.source), pattern)
        wait_until(f"{queue.name} is found unbound", lambda: restored(platform, queue) > before)
        load.wait_for_more(10)
    ledger.require_one_effect_each(load.cases)


def bindings(platform, queue):
    """The routing keys that bring events into the queue."""
    url = f"{platform.environment['ONEHALL_BROKER_MANAGEMENT_URL']}/api/queues/%2F/{queue.name}/bindings"
    found = httpx2.get(url).raise_for_status().json()
    return [binding["routing_key"] for binding in found if binding["source"] == topology.exchange(queue.source)]
