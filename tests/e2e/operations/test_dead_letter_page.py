"""An operator lists dead letters on the page and sends them again. Every process has its own account at the broker."""

import uuid
from contextlib import closing
from datetime import UTC, datetime

import pika
import psycopg2
import pytest

from gateway.pages.platform.dead_letters import HERE
from onehall.contracts import topology
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import CaseAccepted
from tests.support.browsers.page_client import browsing, text_of
from tests.support.servers.processes import wait_until


@pytest.fixture
def channel(platform):
    with closing(pika.BlockingConnection(pika.URLParameters(platform.environment["AMQP_URI"]))) as connection:
        channel = connection.channel()
        channel.confirm_delivery()
        yield channel


@pytest.fixture(scope="module")
def operator(issuer):
    with browsing(issuer, "operator") as operator:
        yield operator


def wait_for_text(operator, queue, text):
    wait_until(f"the page says {text}", lambda: text in text_of(operator.get(HERE, params={"queue": queue.name})))


def test_a_dead_letter_is_listed_and_sent_again_and_its_case_goes_on(platform, channel, operator, onehall):
    def read_sequences(statement):
        url = platform.environment["ONEHALL_RATING_DATABASE_URL"]
        with closing(psycopg2.connect(url)) as connection, connection.cursor() as cursor:
            cursor.execute(statement, (number,))
            return [sequence for (sequence,) in cursor.fetchall()]

    queue, number = topology.service_queue("rating", "cases"), uuid.uuid4().hex
    accepted = CaseAccepted(number, "elderly-card", "civil-affairs", "511602", "benefit", "somebody")
    for sequence, to in ((1, queue.dead), (2, queue.name)):
        envelope = Envelope(str(uuid.uuid4()), sequence, datetime.now(UTC), "web", "officer", accepted)
        channel.basic_publish(queue.back, to, envelope.to_json())
    wait_until("the second is parked", lambda: read_sequences("SELECT sequence FROM inbox_parked WHERE subject = %s"))
    operator.post(f"{HERE}/list", data={"queue": queue.name}).raise_for_status()
    wait_for_text(operator, queue, number)
    for _ in range(2):
        operator.post(f"{HERE}/redrive", data={"queue": queue.name}).raise_for_status()
    wait_for_text(operator, queue, "1 sent again")
    handled = "SELECT sequence FROM inbox_cursor WHERE subject = %s"
    wait_until("both are handled", lambda: read_sequences(handled) == [2])
    assert "redrive of all dead letters requested by operator" in onehall("changes")


@pytest.mark.parametrize("source", ["identity", "rating", topology.ANSWERS])
def test_the_relay_of_every_source_lists_and_redrives(channel, operator, source):
    queue = topology.service_queue("cases", source)
    channel.basic_publish(queue.back, queue.dead, b'{"id": "event-1"}')
    try:
        operator.post(f"{HERE}/list", data={"queue": queue.name}).raise_for_status()
        wait_for_text(operator, queue, "Cannot be parsed")
        operator.post(f"{HERE}/redrive", data={"queue": queue.name, "event": "event-1"}).raise_for_status()
        wait_for_text(operator, queue, "1 sent again")
    finally:
        wait_until("it is a dead letter again", lambda: channel.basic_get(queue.dead, auto_ack=True)[0])
