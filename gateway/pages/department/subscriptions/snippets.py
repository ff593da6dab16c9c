"""The programs and commands with which a department receives its first event. They need nothing but PyPI."""

from __future__ import annotations

import shlex
from dataclasses import dataclass
from typing import Final
from urllib.parse import quote, urlsplit

from gateway.settings import GatewaySettings

PROXIED_PORT: Final = 8080
"""The port of a receiver behind the web server that has the certificate."""

_THIS_MACHINE: Final = ("127.0.0.1", "::1", "localhost")

_RECEIVER: Final = """\
import os
import socket
from http.server import BaseHTTPRequestHandler, HTTPServer

from standardwebhooks import Webhook, WebhookVerificationError

webhook = Webhook(os.environ["ONEHALL_WEBHOOK_SECRET"])


class Receiver(BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        try:
            event = webhook.verify(body, self.headers)
        except WebhookVerificationError:
            self.send_response(401)
        else:
            print(event["type"], event["subject"], flush=True)
            self.send_response(204)
        self.end_headers()


HTTPServer.address_family = socket.{family}
HTTPServer(("{host}", {port}), Receiver).serve_forever()
"""
_READER: Final = """\
import json
import os
import time

import pika
import requests


def read():
    response = requests.post(
        "{issuer}/oauth/token",
        auth=(os.environ["ONEHALL_CLIENT_ID"], os.environ["ONEHALL_CLIENT_SECRET"]),
        data={{"grant_type": "client_credentials", "scope": "events", "resource": "urn:onehall:rabbitmq"}},
        timeout=10,
    )
    if response.status_code in (400, 401):
        raise SystemExit(response.text)  # a wrong secret, or a disabled client
    response.raise_for_status()
    broker = pika.URLParameters(os.environ["ONEHALL_AMQP_URI"])
    broker.credentials = pika.PlainCredentials("token", response.json()["access_token"])
    channel = pika.BlockingConnection(broker).channel()
    channel.basic_qos(prefetch_count=1)
    for delivery, _, body in channel.consume("{queue}"):
        event = json.loads(body)
        print(event["type"], event["subject"], flush=True)
        channel.basic_ack(delivery.delivery_tag)


while True:
    try:
        read()
    except (pika.exceptions.AMQPError, requests.RequestException) as error:
        print("connecting again:", repr(error), flush=True)  # also when the token has expired
        time.sleep(5)
"""


@dataclass(frozen=True, slots=True)
class Snippet:
    """`commands` install what the `program` needs, and run it as `file`."""

    file: str
    program: str
    commands: str


def write_receiver(url: str, secret: str = "whsec_...") -> Snippet:  # noqa: S107
    parts = urlsplit(url)
    is_direct = parts.scheme == "http"
    is_ipv6 = is_direct and parts.hostname == "::1"
    program = _RECEIVER.format(
        family="AF_INET6" if is_ipv6 else "AF_INET",
        host="::1" if is_ipv6 else "127.0.0.1",
        port=parts.port if is_direct else PROXIED_PORT,
    )
    return _with_commands("receive.py", program, "standardwebhooks", {"ONEHALL_WEBHOOK_SECRET": secret})


def write_reader(settings: GatewaySettings, queue: str, client_id: str = "...", secret: str = "...") -> Snippet:  # noqa: S107
    program = _READER.format(issuer=settings.base_url, queue=queue)
    variables = {
        "ONEHALL_AMQP_URI": find_broker_url(settings) or "amqps://...",
        "ONEHALL_CLIENT_ID": client_id,
        "ONEHALL_CLIENT_SECRET": secret,
    }
    return _with_commands("read.py", program, "'pika<2' requests", variables)


def find_broker_url(settings: GatewaySettings) -> str | None:
    """Return where departments reach the broker, or None if the gateway knows only a way inside the platform."""
    own = urlsplit(settings.amqp_uri.get_secret_value())
    server = settings.departments_broker_url.rstrip("/")
    if not server:
        is_reachable = not settings.is_production if own.hostname in _THIS_MACHINE else own.scheme == "amqps"
        if not is_reachable:
            return None
        server = f"{own.scheme}://{own.netloc.rpartition('@')[2]}"
    return f"{server}/{quote(settings.vhost, safe='')}"


def _with_commands(file: str, program: str, packages: str, variables: dict[str, str]) -> Snippet:
    exports = [f"export {name}={shlex.quote(value)}" for name, value in variables.items()]
    return Snippet(file, program, "\n".join([f"pip install {packages}", *exports, f"python {file}"]))
