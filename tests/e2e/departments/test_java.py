"""The manual's Java examples, unchanged and against a real platform."""

from __future__ import annotations

import json
import os
import re
import socket
import ssl
import subprocess
import uuid
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import httpx2
import pytest
from standardwebhooks import Webhook

from cli.demo.stories import ITEM
from cli.local.platform import Platform
from tests.support.factories.demo_users import SECRET, department
from tests.support.repository import ROOT
from tests.support.servers.debian_servers import free_port, require_command, require_installed
from tests.support.servers.processes import SLOW, kill, wait_until

pytestmark = pytest.mark.long

CLIENT = "dept-civil-affairs"
GUIDE = ROOT / "docs/integrate/events-java.md"
RECEIVER = GUIDE.with_name("WebhookReceiver.java")
JARS = [Path(f"/usr/share/java/{name}.jar") for name in ("amqp-client", "slf4j-api", "slf4j-nop")]
SIGNING_SECRET = "whsec_" + "a" * 32
QUEUE_READER = """
import com.rabbitmq.client.*;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.*;

class QueueReader {
    public static void main(String[] args) throws Exception {
        String brokerUri = args[0], queue = args[1], token = args[2];
        EXAMPLE
    }
}
"""


class Java:
    """Runs source files as Java 11, the oldest version that the manual names."""

    def __init__(self, folder: Path, issuer: str) -> None:
        self._java = require_command("default-jdk-headless", "javac").with_name("java")
        self._folder = folder
        self._port = free_port()
        self.url = f"http://127.0.0.1:{self._port}/onehall"
        self.settings = {"ONEHALL_ISSUER": issuer, "ONEHALL_CLIENT_ID": CLIENT, "ONEHALL_CLIENT_SECRET": SECRET}

    @contextmanager
    def running(self, *arguments: str | Path) -> Iterator[None]:
        """The block begins when the program has printed its first line."""
        command = [self._java, "--source", "11", *arguments]
        with (self._folder / "output").open("w") as output:
            process = subprocess.Popen(command, cwd=self._folder, env=os.environ | self.settings, stdout=output)
        try:
            wait_until("Java prints a line", lambda: process.poll() is not None or self.lines())
            assert process.poll() is None
            yield
        finally:
            kill(process)

    @contextmanager
    def receiving(self, secret: str = SIGNING_SECRET) -> Iterator[None]:
        self.settings["ONEHALL_WEBHOOK_SECRET"] = secret
        with self.running(RECEIVER, str(self._port)):
            yield

    def lines(self) -> list[str]:
        return (self._folder / "output").read_text().split("\n")[:-1]

    def post(self, body: str, headers: dict[str, str]) -> int:
        return httpx2.post(self.url, content=body, headers=headers, timeout=SLOW).status_code


@pytest.fixture
def java(platform: Platform, tmp_path: Path) -> Java:
    return Java(tmp_path, platform.environment["ONEHALL_BASE_URL"])


@pytest.fixture
def api(platform: Platform) -> Iterator[httpx2.Client]:
    with department(platform, "civil-affairs") as client:
        yield client


@contextmanager
def subscribed(api: httpx2.Client, **members: str) -> Iterator[dict[str, Any]]:
    name = f"java-{uuid.uuid4().hex[:12]}"
    path = f"/api/v1/subscriptions/{name}"
    payload = {"name": name, "filter": {"items": [ITEM], "types": ["case.submitted"]}, **members}
    subscription = api.post("/api/v1/subscriptions", json=payload).raise_for_status().json()
    try:
        wait_until("it is active", lambda: api.get(path).json()["status"] == "active")
        yield subscription
    finally:
        api.delete(path).raise_for_status()


def make_event(number: str) -> str:
    """The first members would mislead a search for names that ignores nesting or escapes."""
    decoys = {"note": '备注 "type": } \\' * 2000, "others": [{"type": "wrong", "number": "0"}]}
    return json.dumps({**decoys, "data": {"number": number}, "type": "case.submitted"}, ensure_ascii=False)


def sign(body: str, minutes_off: int = 0) -> dict[str, str]:
    event_id = str(uuid.uuid4())
    at = datetime.now(UTC) + timedelta(minutes=minutes_off)
    signature = Webhook(SIGNING_SECRET).sign(event_id, at, body)
    return {"webhook-id": event_id, "webhook-timestamp": str(int(at.timestamp())), "webhook-signature": signature}


def test_receiver_reads_the_case_and_survives_a_rotation(java, api, people):
    with subscribed(api, delivery="webhook", url=java.url) as subscription, java.receiving(subscription["secret"]):
        number = people.file().json()["number"]
        wait_until("it has read the case", lambda: f"case.submitted {number} submitted" in java.lines())
        path = f"/api/v1/subscriptions/{subscription['name']}"
        api.post(f"{path}/secret").raise_for_status()
        api.post(f"{path}/test").raise_for_status()
        wait_until("the test event arrived", lambda: "onehall.test" in java.lines())


def test_receiver_handles_an_event_once_across_a_failure_and_restarts(java, people):
    number = people.file().json()["number"]
    event = make_event(number)
    headers = sign(event)
    java.settings["ONEHALL_CLIENT_SECRET"] = "mistyped"
    with java.receiving():
        assert java.post(event, headers) == 503
    java.settings["ONEHALL_CLIENT_SECRET"] = SECRET
    with java.receiving():
        assert [java.post(event, headers), java.post(event, headers)] == [204, 204]
        assert java.lines()[1:] == [f"case.submitted {number} submitted"]
    with java.receiving():
        assert java.post(event, headers) == 204
        assert java.lines()[1:] == []


def test_receiver_accepts_an_event_whose_case_another_department_has(java, people):
    number = people.file().json()["number"]
    event = make_event(number)
    java.settings["ONEHALL_CLIENT_ID"] = "dept-market-regulation"
    with java.receiving():
        assert java.post(event, sign(event)) == 204
        assert java.lines()[1:] == [f"case.submitted {number} (no access)"]


def test_receiver_refuses_wrong_signatures_and_timestamps(java):
    event = '{"type": "onehall.test"}'
    valid = sign(event)
    changed = (valid | {"webhook-id": "other"}, valid | {"webhook-timestamp": "now"})
    with java.receiving():
        for headers in ({}, sign("{}"), sign(event, -10), sign(event, 10), *changed):
            assert java.post(event, headers) == 401, headers
        assert java.post(event, valid) == 204
        assert java.lines()[1:] == ["onehall.test"]


def test_rabbitmq_client_reads_a_queue_with_a_token(java, api, people, platform, tmp_path):
    require_installed("librabbitmq-client-java", *JARS)
    (example,) = re.findall(r"```java\n(.*?)```", GUIDE.read_text(), re.DOTALL)
    source = tmp_path / "QueueReader.java"
    source.write_text(QUEUE_READER.replace("EXAMPLE", example))
    grant = {"grant_type": "client_credentials", "scope": "events", "resource": "urn:onehall:rabbitmq"}
    token = api.post("/oauth/token", auth=(CLIENT, SECRET), data=grant).raise_for_status().json()["access_token"]
    broker = urlsplit(platform.environment["ONEHALL_SUBSCRIBER_AMQP_URI"])
    uri = broker._replace(netloc=broker.netloc.rpartition("@")[2]).geturl()
    with subscribed(api) as subscription:
        # with a prefetch of 1, the second event arrives only if the first was acknowledged
        numbers = {people.file().json()["number"] for _ in range(2)}
        with java.running("-cp", os.pathsep.join(map(str, JARS)), source, uri, subscription["queue"], token):
            wait_until("both arrived", lambda: numbers <= {json.loads(line)["subject"] for line in java.lines()})


@pytest.mark.parametrize(("name", "first_bytes"), [("127.0.0.1", b"AMQP"), ("other.example", b"")])
def test_rabbitmq_client_speaks_only_to_the_broker_that_it_has_named(name, first_bytes, webhook_ca, tmp_path):
    require_installed("librabbitmq-client-java", *JARS)
    javac = require_command("default-jdk-headless", "javac")
    (example,) = re.findall(r"```java\n(.*?)```", GUIDE.read_text(), re.DOTALL)
    (tmp_path / "QueueReader.java").write_text(QUEUE_READER.replace("EXAMPLE", example))
    webhook_ca.cert_pem.write_to_path(tmp_path / "ca.pem")
    trust = ["-importcert", "-noprompt", "-file", "ca.pem", "-keystore", "trusted", "-storepass", "changeit"]
    subprocess.run([javac.with_name("keytool"), *trust], cwd=tmp_path, check=True)
    tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    webhook_ca.issue_cert(name).configure_cert(tls)
    command = [javac.with_name("java"), "-cp", os.pathsep.join(map(str, JARS))]
    command += ["-Djavax.net.ssl.trustStore=trusted", "-Djavax.net.ssl.trustStorePassword=changeit", "QueueReader.java"]
    with socket.create_server(("127.0.0.1", 0)) as server:
        server.settimeout(SLOW)
        uri = f"amqps://127.0.0.1:{server.getsockname()[1]}"
        process = subprocess.Popen([*command, uri, "queue", "token"], cwd=tmp_path)
        try:
            assert read_first_bytes(server, tls) == first_bytes
        finally:
            kill(process)


def read_first_bytes(server: socket.socket, tls: ssl.SSLContext) -> bytes:
    connection, _ = server.accept()
    try:
        with tls.wrap_socket(connection, server_side=True) as encrypted:
            return encrypted.recv(4)
    except ssl.SSLError, ConnectionError:
        return b""
