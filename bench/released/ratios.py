"""Calculates how today's version compares with a release."""

from __future__ import annotations

import statistics
from collections import defaultdict
from dataclasses import dataclass

AIMS_AGAINST = "4e867a6"
"""The release against which a quantity has its own aim. Against any other, it must not be worse."""

Turn = tuple[int, int]
"""The numbers of a round, and of a turn within it."""


@dataclass(frozen=True, slots=True)
class Quantity:
    """Something that is measured, with its unit. For most quantities a lower value is better, such as seconds or
    megabytes. `aim` is the highest cost that today's version may have, as a share of the cost in `AIMS_AGAINST`."""

    name: str
    unit: str
    more_is_better: bool = False
    aim: float = 1.0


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

    def ratio(self, today: str, version: str) -> float:
        """Return how many times as much today's version costs as the older one, so less is better for every quantity.

        It is the median over the turns. Only values of the same turn are compared, because the machine may be slower
        in another one.
        """
        ours, theirs = self._values[today], self._values[version]
        pairs = [(ours[turn], theirs[turn]) for turn in ours.keys() & theirs.keys()]
        if not pairs:
            raise NotMeasured(version)
        return statistics.median(their / our if self.quantity.more_is_better else our / their for our, their in pairs)
