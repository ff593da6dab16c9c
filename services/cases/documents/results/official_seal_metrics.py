"""Prometheus metrics of official electronic seals. They are measured here, because the process that requests the seals
may be down."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from prometheus_client import Gauge

from chassis.db.database import Session
from chassis.observability import statusz
from services.cases.documents.results import official_seal_store

REFUSED = "refused_seals"
"""The entry at `/statusz` that says how many results the seal service refuses, since when, and why the first one."""

seal_oldest_seconds = Gauge(
    "onehall_seal_oldest_seconds",
    "Age of the oldest request to the seal service that has no answer yet",
)
seals_configured = Gauge("onehall_seals_configured", "1 if the city has a seal service, and so needs `seals-cases`")


def measure(session: Session, now: datetime) -> None:
    """Only a city with a seal service measures this."""
    seals_configured.set(1)
    oldest, refused, reason = official_seal_store.measure(session, now)
    seal_oldest_seconds.set((now - oldest).total_seconds() if oldest else 0)
    status: dict[str, Any] | None = None
    if refused and oldest:
        status = {"number": refused, "since": oldest.isoformat(timespec="seconds"), "reason": reason}
    statusz.add_entry(REFUSED, lambda: status)
