"""Clients sign in to a real broker with OAuth tokens. A token is renewed on the open connection, and a client waits
while the provider is down. The provider returns the responses that a test sets."""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from urllib.parse import quote, urlsplit

import httpx2
import pytest

from cli.local.platform import Platform
from onehall.departments import AccessRefused, ClientCredentials, InvalidAddress, Subscriber, credentials, feed, renewal
from tests.support.fakes.oauth_provider import Provider
from tests.support.messaging.department_broker import Command, Department, Proxy, Queue, event, numbers, running
from tests.support.servers.processes import wait_until

SECRET = "the-clients-secret"


@pytest.fixture
def provider(amqp_uri: str) -> Iterator[Provider]:
    """An OAuth provider for one client. The token that it gives is the password of an account at the broker, so the
    client can sign in there with it."""
    account = urlsplit(amqp_uri)
    with Provider(str(account.username), SECRET, str(account.password)).running() as provider:
        yield provider


@pytest.fixture
def client(provider: Provider) -> ClientCredentials:
    return ClientCredentials(provider.issuer, provider.client_id, SECRET)


class Management:
    """The management interface of the broker, with which tests see and close connections."""

    def __init__(self, url: str) -> None:
        parts = urlsplit(url)
        base_url = parts._replace(netloc=parts.netloc.rpartition("@")[2]).geturl()
        self._http = httpx2.Client(base_url=base_url, auth=(str(parts.username), str(parts.password)))

    def consumers(self, queue: str) -> set[tuple[str, str]]:
        """Return (channel, consumer tag) for each consumer of `queue`."""
        found = self._http.get("/api/consumers/%2F").raise_for_status().json()
        return {
            (consumer["channel_details"]["name"], consumer["consumer_tag"])
            for consumer in found
            # `channel_details` is an empty list if the channel has just closed
            if consumer["queue"]["name"] == queue and consumer["channel_details"]
        }

    def close_reader(self, queue: str, reason: str) -> None:
        """Close the connection of the client that reads `queue`."""
        found = self._http.get("/api/connections").raise_for_status().json()
        name = next(
            connection["name"]
            for connection in found
            if connection["client_properties"].get("connection_name") == f"onehall-subscribe {queue}"
        )
        self._http.delete(f"/api/connections/{quote(name, safe='')}", headers={"X-Reason": reason}).raise_for_status()

    def close(self) -> None:
        self._http.close()


@pytest.fixture
def management(servers: Platform) -> Iterator[Management]:
    management = Management(servers.environment["ONEHALL_BROKER_MANAGEMENT_URL"])
    yield management
    management.close()


def without_account(amqp_uri: str) -> str:
    parts = urlsplit(amqp_uri)
    return parts._replace(netloc=parts.netloc.rpartition("@")[2]).geturl()


def test_skip_own_skips_the_clients_own_events_except_in_replays(
    amqp_uri: str, client: ClientCredentials, queue: Queue
) -> None:
    """A replay has these events, too, because whoever asks for one has lost data."""
    own, of_another = replace(event(0), program=client.client_id), replace(event(1), program="another-system")
    queue.put(own, of_another)
    queue.put(own, replay="r-1")
    queue.put(event(2))
    department = Department()
    with running(Subscriber(without_account(amqp_uri), queue.name, credentials=client, skip_own=True), department):
        wait_until("the last one is handled", lambda: "N-2" in department.handled)
    assert department.handled == ["N-1", "N-0", "N-2"]
    assert queue.count() == 0


def test_skip_own_requires_credentials(amqp_uri: str) -> None:
    with pytest.raises(ValueError, match="credentials"):
        Subscriber(amqp_uri, "dept.civil-affairs.cases", skip_own=True)


def test_a_client_signs_in_with_a_token(amqp_uri: str, queue: Queue, client: ClientCredentials) -> None:
    queue.put(event(0))
    department = Department()
    with running(Subscriber(without_account(amqp_uri), queue.name, credentials=client), department):
        wait_until("it is handled", lambda: department.handled == ["N-0"])


@pytest.mark.slow
def test_repeated_token_renewal_neither_reorders_nor_redelivers_events(
    queue: Queue, proxy: Proxy, provider: Provider, client: ClientCredentials
) -> None:
    provider.lifetime = 1
    department = Department()
    with running(Subscriber(without_account(proxy.uri), queue.name, prefetch=10, credentials=client), department):
        for batch in range(5):
            queue.put(*(event(number) for number in range(batch * 100, batch * 100 + 100)))
            issued = provider.issued
            wait_until("a new token", lambda issued=issued: provider.issued > issued)  # type: ignore[misc]
        wait_until("all are handled", lambda: len(department.handled) == 500)
    assert department.attempts == numbers(500)
    assert proxy.connections == 1
    assert queue.count() == 0


@pytest.mark.slow
def test_each_token_is_proved_by_a_new_consumer_of_the_same_channel(
    amqp_uri: str, queue: Queue, provider: Provider, client: ClientCredentials, management: Management
) -> None:
    provider.lifetime = 1
    seen: list[set[tuple[str, str]]] = []

    def poll() -> bool:
        consumers = management.consumers(queue.name)
        if len(consumers) > 1 and consumers not in seen:
            seen.append(consumers)
        return len(seen) == 2

    with running(Subscriber(without_account(amqp_uri), queue.name, credentials=client), Department()):
        wait_until("the reader with one proof, and then with another", poll)
    assert len(seen[0] & seen[1]) == 1, "the consumer that reads the queue stays"
    assert len({channel for consumers in seen for channel, _ in consumers}) == 1


@pytest.mark.slow
def test_a_handler_that_takes_longer_than_a_token_keeps_its_event(
    queue: Queue, proxy: Proxy, provider: Provider, client: ClientCredentials
) -> None:
    provider.lifetime = 1
    queue.put(event(0), event(1))
    department = Department()

    def handle(envelope):  # type: ignore[no-untyped-def]
        issued = provider.issued
        wait_until("two more tokens", lambda: provider.issued > issued + 1)
        department(envelope)

    with running(Subscriber(without_account(proxy.uri), queue.name, credentials=client), handle):
        wait_until("both are handled", lambda: len(department.handled) == 2)
    assert department.handled == ["N-0", "N-1"]
    assert proxy.connections == 1


@pytest.mark.slow
def test_a_provider_outage_is_waited_out_even_past_token_expiry(
    queue: Queue,
    proxy: Proxy,
    provider: Provider,
    client: ClientCredentials,
    caplog: pytest.LogCaptureFixture,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    clock = SimpleNamespace(monotonic=lambda: 0.0)
    monkeypatch.setattr(credentials, "time", clock)
    monkeypatch.setattr(renewal, "_RETRY_SECONDS", (0.1,))
    provider.lifetime = 1
    department = Department()
    with running(Subscriber(without_account(proxy.uri), queue.name, credentials=client), department):
        wait_until("the reader reads", lambda: queue.readers() == 1)
        provider.go_down()
        wait_until("the first renewal failed", lambda: "trying again until the access token expires" in caplog.text)
        queue.put(event(0))
        wait_until("it is handled meanwhile", lambda: department.handled == ["N-0"])
        clock.monotonic = lambda: 1.0
        wait_until("the token has ended", lambda: "the access token has expired" in caplog.text)
        queue.put(event(1))
        provider.come_back()
        wait_until("what came meanwhile is handled", lambda: department.handled == ["N-0", "N-1"])
    assert proxy.connections == 2


@pytest.mark.slow
def test_a_connection_that_the_platform_closes_is_reopened_with_a_new_token(
    amqp_uri: str,
    queue: Queue,
    provider: Provider,
    client: ClientCredentials,
    management: Management,
    caplog: pytest.LogCaptureFixture,
) -> None:
    department = Department()
    with running(Subscriber(without_account(amqp_uri), queue.name, credentials=client), department):
        wait_until("the broker knows the reader", lambda: management.consumers(queue.name))
        management.close_reader(queue.name, "the access token has ended")
        wait_until("another token", lambda: provider.issued == 2)
        queue.put(event(0))
        wait_until("it is handled", lambda: department.handled == ["N-0"])
    lines = [record.getMessage() for record in caplog.records if record.name == "departments.feed"]
    assert lines == [
        f"lost the connection to {queue.name} (CONNECTION_FORCED - the access token has ended); connecting again",
        f"reading {queue.name}",
    ]


@pytest.mark.slow
def test_a_client_disabled_while_it_runs_waits_and_logs_once(
    amqp_uri: str,
    queue: Queue,
    provider: Provider,
    client: ClientCredentials,
    management: Management,
    caplog: pytest.LogCaptureFixture,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(feed, "_REFUSED_SECONDS", (0.1,))
    department = Department()
    with running(Subscriber(without_account(amqp_uri), queue.name, credentials=client), department):
        wait_until("the broker knows the reader", lambda: management.consumers(queue.name))
        provider.refuse("invalid_client")
        management.close_reader(queue.name, "the client was disabled")
        wait_until("it was refused three times", lambda: len(provider.forms) >= 4)
        provider.come_back()
        queue.put(event(0))
        wait_until("it is handled", lambda: department.handled == ["N-0"])
    assert caplog.text.count("ask the platform's operator if it was disabled") == 1


def test_a_client_refused_at_startup_fails_at_once(
    amqp_uri: str, queue: Queue, provider: Provider, client: ClientCredentials
) -> None:
    url = without_account(amqp_uri)
    provider.token = "of another time"
    with pytest.raises(AccessRefused, match=r"the broker at .* refused 'onehall': ask the platform's operator"):
        Subscriber(url, queue.name, credentials=client).run(print)
    provider.refuse("invalid_scope")
    with pytest.raises(AccessRefused, match="for the scope 'events'"):
        Subscriber(url, queue.name, credentials=client).run(print)
    with pytest.raises(InvalidAddress, match="leave user and password out"):
        Subscriber(amqp_uri, queue.name, credentials=client)


def test_the_command_signs_in(amqp_uri: str, queue: Queue, provider: Provider, tmp_path: Path) -> None:
    queue.put(event(0), event(1))
    arguments = ("--department", queue.department, "--issuer", provider.issuer, "--client-id", provider.client_id)
    url = without_account(amqp_uri)
    code, output, _ = Command(url, *arguments, "--count", "1", ONEHALL_CLIENT_SECRET=SECRET).end()
    assert (code, json.loads(output)["subject"]) == (0, "N-0")
    secret_file = tmp_path / "secret"
    secret_file.write_text(f"{SECRET}\n")
    code, output, _ = Command(url, *arguments, "--count", "1", "--client-secret-file", str(secret_file)).end()
    assert (code, json.loads(output)["subject"]) == (0, "N-1")


def test_the_command_reports_missing_or_wrong_credentials(amqp_uri: str, provider: Provider) -> None:
    arguments = ("--department", "nobody", "--issuer", provider.issuer)
    url = without_account(amqp_uri)
    code, output, errors = Command(url, *arguments, "--client-id", "x", ONEHALL_CLIENT_SECRET="wrong").end()
    assert (code, output, errors.count("\n")) == (1, "", 1)
    assert "refused client 'x' (invalid_client)" in errors
    assert "wrong" not in errors
    code, _, errors = Command(url, *arguments, "--client-id", "x").end()
    assert (code, "set ONEHALL_CLIENT_SECRET" in errors) == (2, True)
    code, _, errors = Command(url, *arguments).end()
    assert (code, "give both" in errors) == (2, True)
