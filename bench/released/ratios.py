"""Calculates how today's version compares with the older ones."""

from __future__ import annotations

import statistics
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass

MIN_RATIO = 0.95
"""The lowest good ratio of today's version to the best older one. With a lower one, today's version counts as
slower."""


Turn = tuple[int, int]
"""The numbers of a round, and of a turn within it."""


@dataclass(frozen=True, slots=True)
class Quantity:
    """Something that is measured, with its unit. For most quantities a lower value is better, such as seconds or
    megabytes."""

    name: str
    unit: str
    more_is_better: bool = False
    aim: float | None = None
    """How many times as good as the first release today's version should be."""


class NotMeasured(Exception):
    """An older version cannot be compared, because no turn has measured both this version and today's. The argument is
    its name."""


class Rounds:
    """The measured values of one quantity: one for each version and turn."""

    def __init__(self, quantity: Quantity) -> None:
        self.quantity = quantity
        self._values: defaultdict[str, dict[Turn, float]] = defaultdict(dict)

    def note(self, version: str, turn: Turn, value: float) -> None:
        self._values[version][turn] = value

    def median(self, version: str, number: int | None = None) -> float:
        """Return the median of a version's values, or only of those in the round with this number."""
        return statistics.median(
            value for turn, value in self._values[version].items() if number is None or turn[0] == number
        )

    def ratio(self, today: str, released: Iterable[str]) -> float:
        """Return how today's version compares with the best older one. Above 1, today's version is better than every
        older one.

        Only values of the same turn are compared, because the machine may be slower in another one. For each older
        version there is the median of these ratios, and the lowest median is returned: it belongs to the best older
        version.

        The best version is not chosen in each turn, because that would choose the one that was lucky.
        """
        return min(self._ratio(today, version) for version in released)

    def _ratio(self, today: str, version: str) -> float:
        ours, theirs = self._values[today], self._values[version]
        pairs = [(ours[turn], theirs[turn]) for turn in ours.keys() & theirs.keys()]
        if not pairs:
            raise NotMeasured(version)
        return statistics.median(our / their if self.quantity.more_is_better else their / our for our, their in pairs)
