"""`python -m gateway`: reads the settings, creates the application, and serves it."""

from __future__ import annotations

import sys

import uvicorn

from chassis.config.settings import load
from chassis.net import tls_expiry
from chassis.observability import http_server, logs, tracing
from gateway.http.uvicorn_protocol import BoundedProtocol
from gateway.rpc import Rpc
from gateway.rpc.broker import Broker
from gateway.rpc.http_fallback import HttpTransport
from gateway.server.app import create_app
from gateway.settings import GatewaySettings

KEEP_ALIVE_SECONDS = 3_900
"""The keep-alive timeout for idle connections. This is longer than proxies keep one (nginx a minute, Envoy an hour), so
the proxy always closes it first. If the gateway did, a request could be in flight and would be lost."""

_SWITCH_SECONDS = 0.0002
"""The event loop gives up the GIL at each system call, and waits this long for a thread that computes. With Python's
five milliseconds, a thread that reads a spreadsheet makes every page many times slower."""


def main() -> None:
    logs.configure("gateway")
    sys.setswitchinterval(_SWITCH_SECONDS)
    settings = load(GatewaySettings)
    rpc = Rpc(
        Broker(settings.amqp_uri.get_secret_value()),
        HttpTransport(settings.service_urls, settings.rpc_secret.get_secret_value()),
    )
    if settings.has_own_metrics_port:
        http_server.serve(settings.http_host, settings.http_port, {"/healthz": http_server.check(lambda: True)})
    tls_expiry.watch(settings.base_url, settings.amqp_uri.get_secret_value(), settings.departments_broker_url)
    with tracing.exporting("gateway"):
        uvicorn.run(
            create_app(settings, rpc),
            host=settings.http_host,
            port=settings.port,
            loop="uvloop",
            http=BoundedProtocol,
            ws="none",
            log_config=None,
            access_log=False,
            server_header=False,
            proxy_headers=False,
            timeout_keep_alive=KEEP_ALIVE_SECONDS,
            timeout_graceful_shutdown=10,
        )
