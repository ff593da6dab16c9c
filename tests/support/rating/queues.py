"""The name of the queue from which the rating service consumes case events."""

from __future__ import annotations

from dataclasses import replace

from onehall.contracts import topology

# the same settings as in the service of these tests
DELAYS = (0.1, 0.2)
QUEUE = replace(topology.service_queue("rating", "cases"), retry_delays=DELAYS)
