"""Every client trusts a city's own CA in `SSL_CERT_FILE`, and refuses another CA or a certificate for another host.

The server only does the handshake. A client completes it only if it accepts the certificate, so one server can test all
protocols. The CA has no key usage, which Python refuses by default.
"""

from __future__ import annotations

import asyncio
import socket
import ssl
import subprocess
import sys
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import httpx2
import pika
import pytest

from chassis.messaging import dead_letters, management_api
from chassis.net import amqp_tls, ca_bundle, proxy_transport
from chassis.observability import span_export
from chassis.observability.tracing_settings import TracingSettings
from chassis.relay.event_loop import connection_parameters
from chassis.webhooks import sender, ssrf_guard
from chassis.webhooks.queue_consumer import WebhookConsumer
from gateway.files.store import FileStore
from gateway.rpc.broker import Broker
from onehall.departments import connecting
from onehall.departments.servers import Server
from services.identity.authentication.upstreams.http_client import open_client
from services.notify.bounces import mailbox
from services.notify.channels.mail import Mail, MailSettings
from services.notify.channels.smpp import Smpp, SmppSettings
from tests.support.factories.encryption_keys import FILE_KEYS
from tests.support.repository import ROOT
from tests.support.servers.debian_servers import require_command
from tests.support.servers.processes import SLOW

pytestmark = pytest.mark.slow

HOST = "127.0.0.1"
SERVICE = """
import sys, eventlet
eventlet.monkey_patch()
from chassis.messaging.kombu_connection import Connection
Connection(sys.argv[1]).clone().ensure_connection(max_retries=0)
"""


def service(port: int) -> None:
    command = [sys.executable, "-c", SERVICE, f"amqps://{HOST}:{port}"]
    subprocess.run(command, cwd=ROOT, timeout=SLOW, check=True)


def relay(port: int) -> None:
    pika.BlockingConnection(connection_parameters(f"amqps://{HOST}:{port}"))


def dead_letter_commands(port: int) -> None:
    with dead_letters.open_channel(f"amqps://{HOST}:{port}"):
        pass


def gateway(port: int) -> None:
    asyncio.run(Broker(f"amqps://{HOST}:{port}")._connect())


def webhook_consumer(port: int) -> None:
    asyncio.run(WebhookConsumer(f"amqps://{HOST}:{port}", print)._read())


def broker_management(port: int) -> None:
    with management_api.client(f"https://{HOST}:{port}", SLOW) as client:
        client.get("/")


def department_subscriber(port: int) -> None:
    connecting.connect(connecting.parameters_of(f"amqps://{HOST}:{port}", "test", None), None)


def department_api(port: int) -> None:
    Server(f"https://{HOST}:{port}").connect(SLOW).close()


def register(port: int) -> None:
    url = f"https://{HOST}:{port}"
    httpx2.get(url, verify=ca_bundle.authorities_for(url), trust_env=False)


def external_login(port: int) -> None:
    asyncio.run(open_client().get(f"https://{HOST}:{port}"))


def outbound_proxy(port: int) -> None:
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(proxy_transport, "proxy_for", lambda _: f"https://{HOST}:{port}")
        external_login(port)


def webhook(port: int) -> None:
    async def resolve(host: str, _port: int) -> list[str]:
        return [host]

    request = sender.Request(f"https://{HOST}:{port}/", (bytes(32),), "event", "", "{}")
    asyncio.run(sender.Sender(resolve, ssrf_guard.parse_networks(HOST), None, SLOW).send(request))


def bucket(port: int) -> None:
    once = {"retries": {"total_max_attempts": 1}}
    options = {"key": "k", "secret": "s", "endpoint_url": f"https://{HOST}:{port}", "config_kwargs": once}
    FileStore("s3://files", options, keys=FILE_KEYS).check_health()


def trace_collector(port: int) -> None:
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("OTEL_EXPORTER_OTLP_ENDPOINT", f"https://{HOST}:{port}")
        patch.setenv("OTEL_EXPORTER_OTLP_TIMEOUT", "2")
        export = span_export.SpanExport("test", TracingSettings())
    _, span = export.start("test", "INTERNAL", None)
    span.end()
    export.stop()


def smtp(port: int) -> None:
    asyncio.run(Mail(MailSettings.model_construct(smtp_host=HOST, smtp_port=port, smtp_tls=True)).check_health())


def imap(port: int) -> None:
    with mailbox.open_mailbox(mailbox.BounceSettings.model_construct(imap_host=HOST, imap_port=port, imap_tls=True)):
        pass


def smpp(port: int) -> None:
    settings = SmppSettings.model_construct(smpp_host=HOST, smpp_port=port, smpp_tls=True)
    asyncio.run(Smpp(settings, print, print)._connect())


CLIENTS = (
    *(service, relay, dead_letter_commands, gateway, webhook_consumer, broker_management),
    *(department_subscriber, department_api, register, external_login, outbound_proxy, webhook),
    *(bucket, trace_collector, smtp, imap, smpp),
)


@pytest.fixture(scope="module")
def certificates(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("certificates")
    openssl = require_command("openssl", "openssl")

    def create(name: str, options: str = "") -> None:
        command = f"req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN={name} {options}"
        files = ("-keyout", f"{name}.key", "-out", f"{name}.pem")
        subprocess.run([openssl, *command.split(), *files], cwd=folder, capture_output=True, check=True)

    def issue(name: str, ca: str, host: str) -> None:
        create(name, f"-CA {ca}.pem -CAkey {ca}.key -addext basicConstraints=CA:FALSE -addext subjectAltName={host}")

    create("city")
    create("stranger")
    issue("right", "city", f"IP:{HOST}")
    issue("wrong-host", "city", "DNS:another.example")
    issue("wrong-ca", "stranger", f"IP:{HOST}")
    return folder


def forget_authorities() -> None:
    ca_bundle.read_authorities.cache_clear()
    ca_bundle.read_internal_authorities.cache_clear()
    amqp_tls.broker_authorities.cache_clear()
    mailbox._authorities.cache_clear()


@pytest.fixture(scope="module", autouse=True)
def trusting_the_city(certificates: Path) -> Iterator[None]:
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("SSL_CERT_FILE", str(certificates / "city.pem"))
        forget_authorities()
        yield
    forget_authorities()


def completes_handshake(client: Callable[[int], None], certificate: Path) -> bool:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate, certificate.with_suffix(".key"))
    # sending a session ticket would fail if the client has closed the connection already
    context.num_tickets = 0
    with ThreadPoolExecutor(1) as pool, socket.create_server((HOST, 0)) as listener:
        listener.settimeout(SLOW)
        # each client fails in its own way, because the server hangs up
        attempt = pool.submit(client, listener.getsockname()[1])
        try:
            connection, _ = listener.accept()
        except TimeoutError:
            raise AssertionError("the client has not connected") from attempt.exception()
        # refuse a client's retries at once
        listener.close()
        connection.settimeout(SLOW)
        try:
            context.wrap_socket(connection, server_side=True).close()
        except ssl.SSLError, ConnectionError:
            return False
        return True


@pytest.mark.parametrize("client", CLIENTS)
def test_a_client_accepts_only_the_right_certificate(client: Callable[[int], None], certificates: Path) -> None:
    assert completes_handshake(client, certificates / "right.pem")
    assert not completes_handshake(client, certificates / "wrong-host.pem")
    assert not completes_handshake(client, certificates / "wrong-ca.pem")


def test_internal_clients_keep_the_authorities_of_the_machine() -> None:
    of_machine = ca_bundle.authorities(trust_env=False).get_ca_certs(binary_form=True)
    internal = ca_bundle.internal_authorities_for("https://broker").get_ca_certs(binary_form=True)
    assert set(of_machine) < set(internal)


def test_contexts_are_built_in_one_place() -> None:
    builders = ("SSLContext(", "create_default_context(", "create_ssl_context(", "default_ssl_context(")
    found = set()
    for package in ("chassis", "cli", "gateway", "onehall", "services"):
        for file in (ROOT / package).rglob("*.py"):
            source = file.read_text()
            if any(builder in source for builder in builders):
                found.add(file.relative_to(ROOT).as_posix())
    # `tls_expiry` only reads a certificate's date, and verifies nothing
    assert found == {"onehall/contracts/certificates.py", "chassis/net/ca_bundle.py", "chassis/net/tls_expiry.py"}
