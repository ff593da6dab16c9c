"""Says whether a connection to a mail server or an SMSC uses TLS if the operator has not chosen.

`deploy/prometheus/alertmanager.sh` has the same rule.
"""

from __future__ import annotations

from onehall.contracts.ip_addresses import parse_ip

_MAIL_SINK = "mail-sink"
"""Compose's fake mail server, which has no certificate. It is known by its name, because a setting that switched TLS
off for it would stay in `.env` when the operator enters a real server."""


def is_tls_default(host: str) -> bool:
    return host != _MAIL_SINK and not is_loopback_host(host)


def is_loopback_host(host: str) -> bool:
    try:
        return parse_ip(host).is_loopback
    except ValueError:
        return host == "localhost"
