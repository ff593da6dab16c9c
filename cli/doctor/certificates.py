"""Checks when the TLS certificates expire that the platform's gateway and the broker present to clients."""

from __future__ import annotations

import os
from datetime import UTC, datetime

from chassis.diagnostics import expiries
from chassis.diagnostics.findings import Finding
from chassis.net import tls_expiry


def find() -> list[Finding]:
    now = datetime.now(UTC)
    found = []
    shown = (os.environ.get(name, "") for name in ("ONEHALL_BASE_URL", "AMQP_URI", "ONEHALL_DEPARTMENTS_BROKER_URL"))
    for name, (host, port) in tls_expiry.tls_servers(shown).items():
        ends_at = tls_expiry.expiry_of(host, port)
        if ends_at < now + expiries.SOON:
            found.append(expiries.describe("certificate", name, ends_at, now, None))
    return found or [expiries.none_soon("certificates")]
