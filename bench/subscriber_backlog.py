"""Benchmarks the latency of an event from its commit to a department's subscriber while another subscriber is 100,000
events behind.

This time is compared with the time without such a subscriber.
"""

from __future__ import annotations

from bench import event_latency
from bench.capacity import Load
from cli.local.platform import Platform
from tests.support.factories.subscriber_backlog import add_history, far_behind


def measure(platform: Platform, load: Load) -> tuple[float, float]:
    """Return how many times as long events take if another subscriber is far behind.

    The result has two ratios of the time with such a subscriber to the time without: one of the medians, and one of the
    99th percentiles.
    """
    add_history(platform)
    median, p99 = event_latency.measure(platform, load)
    with far_behind(platform):
        median_behind, p99_behind = event_latency.measure(platform, load)
    return median_behind / median, p99_behind / p99
