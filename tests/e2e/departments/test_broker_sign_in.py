"""A hospital's client signs in to the broker of a whole platform with a token. An operator can end its connection."""

from __future__ import annotations

import uuid
from collections.abc import Callable, Iterator
from datetime import UTC, datetime
from typing import Any

import httpx2
import pika
import pytest
from pika.exceptions import ChannelClosedByBroker, ConnectionClosedByBroker, ProbableAuthenticationError

from cli.demo.stories import SECRET as DEMO_SECRET
from cli.local.platform import Platform
from onehall.contracts import topology
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import Event, EvidenceAnswered, RatingGiven
from tests.support.servers.processes import wait_until

SECRET = "a-secret-of-the-hospital"
AskToken = Callable[..., httpx2.Response]


@pytest.fixture(scope="module")
def base(platform: Platform) -> str:
    return platform.environment["ONEHALL_BASE_URL"]


@pytest.fixture
def hospital(onehall: Callable[..., None]) -> Iterator[str]:
    """An OAuth client of a hospital. The fixture yields its id, and disables it at the end."""
    owner = f"hospital-{uuid.uuid4().hex[:8]}"
    onehall(
        *("client", "add", f"{owner}-program", "--secret", SECRET, "--organisation", owner),
        *("--grant", "client_credentials", "--scope", "cases events"),
    )
    yield f"{owner}-program"
    onehall("client", "disable", f"{owner}-program")


@pytest.fixture
def ask_token(base: str, hospital: str) -> AskToken:
    def ask_token(**form: str) -> httpx2.Response:
        form |= {"grant_type": "client_credentials"}
        return httpx2.post(f"{base}/oauth/token", auth=(hospital, SECRET), data=form)

    return ask_token


@pytest.fixture
def connect(platform: Platform) -> Iterator[Callable[[httpx2.Response], Any]]:
    opened = []

    def connect(response: httpx2.Response) -> Any:
        account = pika.PlainCredentials("", response.raise_for_status().json()["access_token"])
        connection = pika.BlockingConnection(
            pika.ConnectionParameters("127.0.0.1", platform.ports["broker"], "/", account)
        )
        opened.append(connection)
        return connection

    yield connect
    for connection in opened:
        if connection.is_open:
            connection.close()


@pytest.mark.slow
def test_a_disabled_client_is_disconnected_and_can_connect_again_when_enabled(
    hospital: str, ask_token: AskToken, connect: Callable[[httpx2.Response], Any], onehall: Callable[..., None]
) -> None:
    connection = connect(ask_token(resource="urn:onehall:rabbitmq"))
    onehall("client", "disable", hospital)

    def reason() -> str | None:
        try:
            connection.process_data_events(0)
        except ConnectionClosedByBroker as error:
            return str(error.reply_text)
        return None

    assert "the client is disabled" in wait_until("the connection is closed", reason)
    assert ask_token(resource="urn:onehall:rabbitmq").json()["error"] == "invalid_client"

    onehall("client", "enable", hospital)
    assert connect(ask_token(resource="urn:onehall:rabbitmq")).is_open


@pytest.mark.no_retry
def test_a_token_is_valid_only_for_its_audience(
    base: str, ask_token: AskToken, connect: Callable[[httpx2.Response], Any]
) -> None:
    with pytest.raises(ProbableAuthenticationError):
        connect(ask_token())
    for_the_broker = ask_token(resource="urn:onehall:rabbitmq").json()["access_token"]
    response = httpx2.get(f"{base}/api/v1/subscriptions", headers={"Authorization": f"Bearer {for_the_broker}"})
    assert response.status_code == httpx2.codes.UNAUTHORIZED


def answer_as(name: str) -> Event:
    """Return an event in which the sender `name` answers a request for evidence. There is no such request, so the
    platform ignores the answer."""
    return EvidenceAnswered(str(uuid.uuid4()), name, "sealed")


def is_accepted(connection: Any, sent_as: Event, content: Event | None = None) -> bool:
    """Publish an event, and return whether the broker accepts it from this connection. Its routing key is that of the
    answer `sent_as`. With `content`, the message contains another event."""
    channel = connection.channel()
    channel.confirm_delivery()
    event = Envelope(str(uuid.uuid4()), 1, datetime.now(UTC), "web", "program", content or sent_as)
    try:
        channel.basic_publish(
            topology.exchange(topology.ANSWERS), sent_as.routing_key, event.to_json().encode(), mandatory=True
        )
    except ChannelClosedByBroker as error:
        if error.reply_code != pika.spec.ACCESS_REFUSED:
            raise
        return False
    return True


@pytest.mark.attack("a source answers for another one")
def test_a_source_of_evidence_answers_in_its_own_name_alone(
    base: str, ask_token: AskToken, connect: Callable[[httpx2.Response], Any]
) -> None:
    form = {"grant_type": "client_credentials", "resource": "urn:onehall:rabbitmq"}

    def signed_in(client: str) -> Any:
        return connect(httpx2.post(f"{base}/oauth/token", auth=(client, DEMO_SECRET), data=form))

    department = signed_in("dept-civil-affairs")
    assert is_accepted(department, answer_as("civil-affairs"))
    for other in ("market-regulation", "civil-affairs-north", "civil", "*", "#"):
        assert not is_accepted(department, answer_as(other)), other
    assert is_accepted(signed_in("org-city-hospital"), answer_as("city-hospital"))
    # this token belongs to a hospital whose client may only receive events
    assert not is_accepted(connect(ask_token(resource=form["resource"])), answer_as("city-hospital"))


@pytest.mark.attack("a source forges its sender, or sends an internal type of message")
def test_a_message_whose_content_contradicts_its_routing_key_is_dropped(
    platform: Platform, base: str, connect: Callable[[httpx2.Response], Any]
) -> None:
    ports = [each.environment["ONEHALL_HTTP_PORT"] for each in platform.programs if each.process == "cases"]

    def forged() -> float:
        lines = "\n".join(httpx2.get(f"http://127.0.0.1:{port}/metrics").text for port in ports).splitlines()
        return sum(float(line.split()[-1]) for line in lines if 'outcome="forged"' in line and "_total{" in line)

    form = {"grant_type": "client_credentials", "resource": "urn:onehall:rabbitmq"}
    connection = connect(httpx2.post(f"{base}/oauth/token", auth=("dept-civil-affairs", DEMO_SECRET), data=form))
    before, own = forged(), answer_as("civil-affairs")
    # `cases` believes events of `rating`, so a department must not be able to send one
    rating = RatingGiven("202611240000012", "x", "civil-affairs", "511602", "confirmation", "somebody", 5)
    for content in (answer_as("market-regulation"), rating):
        assert is_accepted(connection, own, content)
    wait_until("both are dropped", lambda: forged() == before + 2)
