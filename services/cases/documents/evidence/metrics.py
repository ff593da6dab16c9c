"""Metrics of departments and organisations that are late with evidence."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime
from typing import Any

from prometheus_client import Counter, Gauge

evidence_overdue = Gauge(
    "onehall_evidence_overdue",
    "Requests for evidence that a department or organisation did not answer in time",
    ["source"],
)
evidence_oldest_seconds = Gauge(
    "onehall_evidence_oldest_seconds",
    "Age of the oldest request for evidence that a department or organisation has not answered",
    ["source"],
)
evidence_answers_strange = Counter(
    "onehall_evidence_answers_strange",
    "Answers over the broker to a request for evidence that does not exist or that is not for the sender",
    ["source"],
)
evidence_answers_refused = Counter(
    "onehall_evidence_answers_refused",
    "Refused answers over the broker to requests for evidence, whether the sender was told or not",
    ["source"],
)


def show(rows: Iterable[Any], now: datetime) -> None:
    """Set the metrics of each source with open requests (`store.measure`). Other sources have no metrics."""
    evidence_overdue.clear()
    evidence_oldest_seconds.clear()
    for row in rows:
        evidence_overdue.labels(row.source).set(row.overdue)
        evidence_oldest_seconds.labels(row.source).set((now - row.oldest).total_seconds())
