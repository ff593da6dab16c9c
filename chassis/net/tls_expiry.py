"""Monitors when the TLS certificate of a server expires. Every connection is refused from then on."""

from __future__ import annotations

import logging
import socket
import ssl
import threading
import time
from collections import Counter
from collections.abc import Iterable
from datetime import datetime
from urllib.parse import urlsplit

from prometheus_client import Gauge

log = logging.getLogger(__name__)

_TIMEOUT_SECONDS = 5.0
_PORTS = {"https": 443, "amqps": 5671}
_INTERVAL_SECONDS = 3_600.0

_expiry = Gauge("onehall_certificate_ends_timestamp", "When the certificate of a server ends", ["name"])
_unread = Gauge("onehall_certificate_unread", "1 until this process has read the certificate of a server", ["name"])


def tls_servers(urls: Iterable[str]) -> dict[str, tuple[str, int]]:
    """Return host and port of those URLs that use TLS, by a readable name. The name has the port, too, if a host has
    several, because each may present another certificate."""
    parts = [urlsplit(url) for url in urls]
    servers = {
        (each.hostname, each.port or _PORTS[each.scheme]) for each in parts if each.scheme in _PORTS and each.hostname
    }
    ports = Counter(host for host, _ in servers)
    return {f"{host}:{port}" if ports[host] > 1 else host: (host, port) for host, port in sorted(servers)}


def expiry_of(host: str, port: int) -> datetime:
    """Return when the certificate of this server expires. Raise `OSError` if it does not respond."""
    # imported here, because a platform without TLS never needs it
    from cryptography import x509

    # do not check the certificate, so that an expired one can be read, too. This is safe, because nothing is sent over
    # this connection
    context = ssl.create_default_context()
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    with (
        socket.create_connection((host, port), _TIMEOUT_SECONDS) as plain,
        context.wrap_socket(plain, server_hostname=host) as encrypted,
    ):
        return x509.load_der_x509_certificate(encrypted.getpeercert(binary_form=True) or b"").not_valid_after_utc


def watch(*urls: str) -> None:
    """Start a thread that checks each hour when the certificates of these servers expire. If none of them uses TLS, no
    thread is started."""
    if servers := tls_servers(urls):
        threading.Thread(target=_measure, args=(servers,), name="certificates", daemon=True).start()


def _measure(servers: dict[str, tuple[str, int]]) -> None:
    for name, (host, _) in servers.items():
        # A public name may be out of reach by design, as under our network policies, so it must cause no alert
        if "." not in host:
            _unread.labels(name).set(1)
    while True:
        for name, (host, port) in servers.items():
            try:
                _expiry.labels(name).set(expiry_of(host, port).timestamp())
            except (OSError, ValueError) as error:
                # some networks do not let a server reach its own public IP address
                log.info("nobody can see here when the certificate of %s ends: %s", name, type(error).__name__)
            else:
                _unread.labels(name).set(0)
        time.sleep(_INTERVAL_SECONDS)
