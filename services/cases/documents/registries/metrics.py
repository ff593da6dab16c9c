"""Metrics of the registers of evidence."""

from __future__ import annotations

from prometheus_client import Counter, Gauge

registry_answers = Counter(
    "onehall_registry_answers",
    "Attempts to ask a register for evidence, by outcome",
    ["registry", "outcome"],
)
registry_questions_waiting = Gauge(
    "onehall_registry_questions_waiting", "Questions to registers of evidence that have no answer yet"
)
registry_question_oldest_seconds = Gauge(
    "onehall_registry_question_oldest_seconds",
    "Age of the oldest question to a register of evidence that has no answer yet",
)
