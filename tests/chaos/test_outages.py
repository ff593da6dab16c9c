"""Outages: broker and database go down, freeze and come back; the platform's processes stay, and nothing is lost."""

import json
import os
import re
import signal
import uuid
from collections import Counter
from contextlib import closing
from datetime import UTC, datetime

import httpx2
import pika
import pytest

from cli.demo.oidc_client import sign_in
from cli.demo.stories import PASSWORD
from cli.local import health_check
from gateway.rpc.publisher import FRESH_SECONDS
from onehall.contracts import filters, topology
from onehall.contracts.envelope import CONTENT_TYPE, Envelope
from onehall.contracts.events import CaseSubmitted
from tests.chaos.support.faults import flush_queue_metadata, frozen, hold_for, memory_alarm, pids, readiness, stopped
from tests.chaos.support.load import ACCEPTABLE_STATUSES, under_load
from tests.support.factories.demo_users import APP
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.slow


@pytest.mark.long
def test_filings_go_on_while_the_broker_restarts(platform, people, ledger):
    before = pids(platform)
    with under_load(people) as load:
        platform.restart("broker")
    assert set(load.statuses) <= ACCEPTABLE_STATUSES, "a request failed"
    ledger.require_one_effect_each(load.cases)
    assert pids(platform) == before, "no process ended for want of a broker"


def test_a_broker_killed_under_load_loses_nothing(platform, people, ledger):
    flush_queue_metadata(platform)
    with under_load(people) as load:
        os.kill(platform.pids("broker")[0], signal.SIGKILL)
        load.wait_for_more(20)
    platform.start("broker")  # supervisor has begun already; this waits until it is up
    ledger.require_one_effect_each(load.cases)


@pytest.mark.long
@pytest.mark.parametrize("seconds", [5, 30])
def test_filings_succeed_while_the_broker_is_frozen(platform, people, ledger, seconds):
    before = pids(platform)
    with under_load(people) as load:
        with frozen(platform.pids("broker")):
            hold_for(seconds)
            load.wait_for_more(10)
        load.wait_for_more(10)
    assert set(load.statuses) <= ACCEPTABLE_STATUSES, "a request failed"
    ledger.require_one_effect_each(load.cases)
    assert pids(platform) == before, "no process ended for want of a broker"


def count_rpcs(platform):
    """Return how many RPCs the gateway has sent to services, by transport."""
    metrics = httpx2.get(f"http://127.0.0.1:{platform.ports['gateway']}/metrics").raise_for_status().text
    calls = Counter()
    for transport, count in re.findall(r'(?m)^onehall_rpc_calls_total{.*transport="(\w+)".*} (\S+)$', metrics):
        calls[transport] += float(count)
    return calls


def test_people_sign_in_and_file_during_an_alarm_of_the_broker(platform, people, ledger):
    people.file_until_answered()
    before = pids(platform)
    with memory_alarm(platform):
        # The broker may have accepted a background call just before the alarm. Outlast the time without probes.
        hold_for(2 * FRESH_SECONDS)
        base = platform.environment["ONEHALL_BASE_URL"]
        for _ in range(5):
            sign_in(base, APP, "citizen", PASSWORD).close()
        wait_until("the gateway has noticed the alarm", lambda: health_check.misses_broker(platform.ports["gateway"]))
        calls = count_rpcs(platform)
        filed = [people.file() for _ in range(5)]
        assert {response.status_code for response in filed} == {httpx2.codes.CREATED}
        # a gateway that takes the broker for usable sends reads there, and waits for it before each filing
        assert set(count_rpcs(platform) - calls) == {"http"}, "a call has waited for the broker"
        assert health_check.misses_broker(platform.ports["gateway"])
    ledger.require_one_effect_each({response.json()["number"] for response in filed})
    assert pids(platform) == before, "no process ended for want of a broker"


@pytest.mark.long
def test_filings_go_on_while_alarms_begin_and_end(platform, people, ledger):
    with under_load(people) as load:
        for _ in range(3):
            with memory_alarm(platform):
                load.wait_for_more(10)
            load.wait_for_more(10)
    assert set(load.statuses) <= ACCEPTABLE_STATUSES, "a request failed"
    ledger.require_one_effect_each(load.cases)


@pytest.mark.long
def test_with_the_broker_down_filing_succeeds_and_the_event_follows(platform, people, ledger):
    people.file_until_answered()
    before = pids(platform)
    with stopped(platform, "broker"):
        wait_until("the gateway has noticed", lambda: health_check.misses_broker(platform.ports["gateway"]))
        filed = people.file()
        assert filed.status_code == httpx2.codes.CREATED
        number = filed.json()["number"]
        assert people.history(number)[0]["event"] == "case.submitted"
    ledger.require_one_effect_each({number})
    assert pids(platform) == before, "no process ended for want of a broker"


@pytest.mark.long
@pytest.mark.parametrize("seconds", [1, 60])
def test_with_the_database_down_the_response_is_503_and_no_process_exits(platform, people, ledger, seconds):
    filed = {people.file_until_answered() for _ in range(5)}
    before = pids(platform)
    with under_load(people) as load, stopped(platform, "database"):
        refused = people.file()
        assert refused.status_code == httpx2.codes.SERVICE_UNAVAILABLE
        assert refused.headers["Content-Type"] == "application/problem+json"
        assert "Retry-After" in refused.headers
        for name in topology.SERVICES:
            wait_until(f"{name} says that it cannot work", lambda name=name: readiness(platform, name) == {503})
        hold_for(seconds)
    assert set(load.statuses) <= ACCEPTABLE_STATUSES, "a request failed"
    filed.add(people.file_until_answered())
    # no dead letters either
    ledger.require_one_effect_each(filed | load.cases)
    assert pids(platform) == before
    for name in topology.SERVICES:
        wait_until(f"{name} is ready again", lambda name=name: readiness(platform, name) == {200})


@pytest.mark.long
def test_a_database_that_restarts_under_load_loses_nothing(platform, people, ledger):
    before = pids(platform)
    with under_load(people) as load:
        platform.restart("database")
        load.wait_for_more(20)
        os.kill(platform.pids("database")[0], signal.SIGKILL)
        wait_until("it is back", lambda: platform.pids("database"))
        platform.start("database")
        load.wait_for_more(20)
    assert set(load.statuses) <= ACCEPTABLE_STATUSES, "a request failed"
    ledger.require_one_effect_each(load.cases)
    assert pids(platform) == before


def almost_an_event(**change):
    """A whole event but for one attribute."""
    data = CaseSubmitted("x", "residence-permit", "civil-affairs", "511602", "confirmation", "somebody")
    envelope = Envelope(str(uuid.uuid4()), 1, datetime.now(UTC), "web", "citizen", data)
    return json.dumps(envelope.to_dict() | change).encode()


@pytest.mark.parametrize(
    "body",
    [
        pytest.param(b"\xff\xfe", id="bytes", marks=pytest.mark.long),
        pytest.param(b"{}", id="empty", marks=pytest.mark.long),
        pytest.param(almost_an_event(type="case.unheard-of"), id="type", marks=pytest.mark.long),
        pytest.param(almost_an_event(traceparent=5), id="trace"),
        pytest.param(almost_an_event(time="2026-01-01T00:00:00"), id="time", marks=pytest.mark.long),
    ],
)
def test_an_unreadable_event_is_a_dead_letter_and_its_neighbours_are_unharmed(platform, people, ledger, body):
    routing_key = "case.submitted.civil-affairs.-.-.-"
    with closing(pika.BlockingConnection(pika.URLParameters(platform.environment["AMQP_URI"]))) as connection:
        channel = connection.channel()
        properties = pika.BasicProperties(content_type=CONTENT_TYPE, delivery_mode=2, message_id=str(uuid.uuid4()))
        channel.basic_publish(topology.exchange("cases"), routing_key, body, properties)
        number = people.file_until_answered()
        hearing = [queue for queue in ledger.queues() if filters.matches(queue.patterns, routing_key)]
        assert len(hearing) == 4, "notify, rating, the department's program and its webhook"
        for queue in hearing:
            wait_until(f"a dead letter of {queue.name}", lambda name=queue.dead: _take(channel, name) == body)
    ledger.require_one_effect_each({number})


def _take(channel, queue):
    return channel.basic_get(queue, auto_ack=True)[2]
