"""The counters at `/statusz`, from which the Platform page calculates rates without a Prometheus server.

Most are sums of the process's Prometheus counters, made when somebody asks. So they cost the counted work nothing.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Mapping

from prometheus_client import Counter

EVENTS = "events"
PUBLISHED = "published"
DELIVERED = "delivered"

Labels = Mapping[str, str]
ChooseKey = Callable[[Labels], str | None]

_shown: list[tuple[Counter, ChooseKey]] = []
_added: dict[str, int] = {}


def show(counter: Counter, choose_key: ChooseKey) -> None:
    """Add each series of a counter to the key that is chosen for its labels. A series without a key is left out."""
    _shown.append((counter, choose_key))


def show_as(key: str, counter: Counter, **wanted: str) -> None:
    """Add the series of a counter that have the `wanted` labels to one key."""
    show(counter, lambda labels: key if wanted.items() <= labels.items() else None)


def add(key: str, amount: int) -> None:
    """Count something that Prometheus does not count. Only one thread may add to a key."""
    _added[key] = _added.get(key, 0) + amount


def totals() -> dict[str, int]:
    """Return the counters by their keys. They only grow while the process runs, and a missing key means zero."""
    sums: defaultdict[str, int] = defaultdict(int, _added)
    for counter, choose_key in _shown:
        for family in counter.collect():
            for sample in family.samples:
                # the other sample of a series is the time of its creation
                if sample.name.endswith("_total") and sample.value and (key := choose_key(sample.labels)):
                    sums[key] += int(sample.value)
    return dict(sums)
