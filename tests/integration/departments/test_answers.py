"""Answers to requests for evidence are encrypted. Each reaches the broker, or its sender learns why not."""

from __future__ import annotations

import time
from collections.abc import Iterator
from contextlib import closing
from dataclasses import dataclass, field, replace
from typing import Any
from urllib.parse import urlsplit

import pika
import pytest

from chassis.messaging import broker_topology
from cli.local.environment import broker_account
from cli.local.platform import Platform
from onehall.contracts import topology
from onehall.contracts.envelope import Envelope
from onehall.departments import AccessRefused, BrokerUnreachable, ClientCredentials, ProviderUnreachable
from onehall.departments.answers import Answers
from onehall.departments.credentials import AccessToken
from onehall.departments.errors import AnswerNotSendable
from services.cases.documents.evidence.bus_encryption_keys import AnswerKeys
from tests.support.servers.processes import wait_until

QUEUE = topology.service_queue("cases", topology.ANSWERS)
ANSWER_KEYS = AnswerKeys("A" * 43)
REQUEST = {"id": "r", "number": "n", "asked_at": "2026-03-02T02:00:00Z", "answer_key": ANSWER_KEYS.public_key("r")}
PAYLOAD = {"result": "provided", "fields": {"full_name": "刘建国"}}


@pytest.fixture
def channel(amqp_uri: str) -> Iterator[Any]:
    with closing(pika.BlockingConnection(pika.URLParameters(amqp_uri))) as connection:
        channel = connection.channel()
        broker_topology.declare(channel, [QUEUE])
        channel.queue_purge(QUEUE.name)
        yield channel
        channel.queue_purge(QUEUE.name)


@dataclass(frozen=True, slots=True)
class Credentials(ClientCredentials):
    """Credentials of a client that do not need a provider. They return these tokens one after another. After the last
    one, they behave as if the provider were down."""

    tokens: list[AccessToken] = field(default_factory=list)

    def fetch_token(self) -> AccessToken:
        if not self.tokens:
            raise ProviderUnreachable("away")
        return self.tokens.pop(0)


def signed_in(amqp_uri: str, *seconds_left: float) -> Answers:
    """Return an object that sends answers to requests for evidence. Its tokens were made for ten minutes, and each has
    this many seconds left."""
    parts = urlsplit(amqp_uri)
    tokens = [AccessToken(str(parts.password), 600, time.monotonic() + left) for left in seconds_left]
    url = parts._replace(netloc=parts.netloc.rpartition("@")[2]).geturl()
    return Answers(url, "health", Credentials("http://127.0.0.1", str(parts.username), "s", tokens))


def test_an_answer_is_queued_encrypted_for_cases_alone(amqp_uri: str, channel: Any) -> None:
    known = Answers(amqp_uri, "health").send(REQUEST, PAYLOAD)
    _, properties, body = channel.basic_get(QUEUE.name, auto_ack=True)
    envelope = Envelope.from_json(body)
    assert (envelope.id, envelope.subject, properties.delivery_mode) == (known, "r", 2)
    assert "刘建国" not in body.decode()
    assert ANSWER_KEYS.open("r", envelope.data.sealed) == PAYLOAD | {"number": "n", "asked_at": REQUEST["asked_at"]}


@pytest.mark.attack("a source forges its sender, or sends an internal type of message")
def test_an_expired_message_is_not_dead_lettered(channel: Any) -> None:
    """The broker would move an expired message to the dead letters before anybody has checked its sender."""
    channel.queue_purge(QUEUE.dead)
    channel.confirm_delivery()
    properties = pika.BasicProperties(expiration="1")
    channel.basic_publish(topology.exchange(topology.ANSWERS), "evidence.answered.x.-.-.-", b"forged", properties)
    wait_until("it is gone", lambda: not channel.queue_declare(QUEUE.name, passive=True).method.message_count)
    # another dead letter shows that the expired message did not arrive before it
    channel.basic_publish(QUEUE.back, QUEUE.dead, b"a dead letter")
    assert channel.basic_get(QUEUE.dead, auto_ack=True)[2] == b"a dead letter"


def test_answers_are_sent_until_the_token_expires_while_the_provider_is_down(amqp_uri: str, channel: Any) -> None:
    answers = signed_in(amqp_uri, 60)
    for _ in range(3):
        answers.send(REQUEST, PAYLOAD)
    assert channel.queue_declare(QUEUE.name, passive=True).method.message_count == 3
    ended = signed_in(amqp_uri, -1)
    ended.send(REQUEST, PAYLOAD)  # the broker in this test does not check when a token expires
    with pytest.raises(ProviderUnreachable):
        ended.send(REQUEST, PAYLOAD)


def test_who_may_not_answer_and_a_missing_or_full_queue_raise_errors(
    amqp_uri: str, channel: Any, servers: Platform
) -> None:
    operator = broker_account("operator", servers.ports, servers.secret, {})["AMQP_URI"]
    with pytest.raises(AccessRefused, match="'operator' may not answer for 'health'"):
        Answers(operator, "health").send(REQUEST, PAYLOAD)
    channel.queue_delete(QUEUE.name)
    with pytest.raises(BrokerUnreachable, match="did not accept the answer"):
        Answers(amqp_uri, "health").send(REQUEST, PAYLOAD)
    full = replace(QUEUE, most_bytes=1)
    broker_topology.declare(channel, [full])
    with pytest.raises(BrokerUnreachable, match="did not accept the answer"):
        # the broker may accept one or two messages more than the limit allows
        [Answers(amqp_uri, "health").send(REQUEST, PAYLOAD) for _ in range(20)]
    channel.queue_delete(QUEUE.name)
    broker_topology.declare(channel, [QUEUE])


@pytest.mark.parametrize(
    ("request_", "payload"),
    [
        (REQUEST | {"answer_key": None}, PAYLOAD),
        (REQUEST | {"answer_key": {"kty": "EC"}}, PAYLOAD),
        (REQUEST, {"x": "刘" * 20_000}),
    ],
)
def test_an_answer_that_cannot_be_encrypted_or_is_too_long_is_not_sent(
    amqp_uri: str, request_: Any, payload: Any
) -> None:
    with pytest.raises(AnswerNotSendable) as refused:
        Answers(amqp_uri, "health").send(request_, payload)
    assert "刘" not in str(refused.value)
