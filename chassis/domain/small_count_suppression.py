"""Small-count suppression: hides and rounds counts, so that the public statistics do not reveal what a few people have
said.

A count below the smallest one that is shown is hidden, and every other count is rounded to a multiple of it. Hiding
alone is not enough, because people could subtract all other departments, months or regions from their total. With
rounded counts, such a difference shows at most that a hidden count is 0 or as large as hidden counts can be, but never
that it is one person. For the same reason a share follows from the rounded counts alone. It is the range that they
allow, because a single number from them could be many points off. This module uses no database.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from fractions import Fraction
from math import ceil, floor, sqrt
from typing import Final, NamedTuple

AT_LEAST: Final = "at_least"
AT_MOST: Final = "at_most"

_EXTRA_DIGIT_FROM: Final = 1_000
"""From this number of ratings on, a share is shown with one more digit."""
_SPREAD: Final = 0.5
"""An average is shown if hidden counts can change it by this much at most."""
_CONFIDENCE: Final = 1.96
"""The number of standard deviations on each side of a mean that belongs to a confidence of 95 percent."""


class Share(NamedTuple):
    """A share from 0 to 1. If `bound` is `AT_LEAST` or `AT_MOST`, `value` is only a limit for the real share. A range
    is `AT_LEAST` its `value`, and at most `upper`."""

    value: float
    bound: str | None = None
    upper: float | None = None

    @property
    def middle(self) -> float:
        return self.value if self.upper is None else (self.value + self.upper) / 2


@dataclass(frozen=True, slots=True)
class Suppression:
    """The rules by which small counts are hidden. `smallest` is the smallest count that is shown. If it is 1, all
    statistics are exact."""

    smallest: int

    def shown(self, count: int) -> int | None:
        """Return a count as it is shown: rounded, or None if it is too small to be shown.

        0 is hidden, too, because otherwise people could see when the first rating arrives.
        """
        if count < self.smallest:
            return 0 if self.smallest == 1 else None
        return (count + self.smallest // 2) // self.smallest * self.smallest

    def share(self, part: int, rest: int) -> Share | None:
        """Return which share `part` has in the sum of `part` and `rest`. Return None if the counts are too small to
        show it."""
        whole = self.shown(part + rest)
        if not whole:
            return None
        digits = 3 if whole >= _EXTRA_DIGIT_FROM else 2
        if self.smallest == 1:
            return Share(round(part / whole, digits))
        shown_part, shown_rest = self.shown(part) or 0, self.shown(rest) or 0
        is_majority = shown_part >= shown_rest
        minority = min(shown_part, shown_rest)
        if not minority:
            return self._bound_share(whole, digits, is_majority=is_majority)
        low, high = self._find_limits(minority, whole)
        if is_majority:
            low, high = 1 - high, 1 - low
        return _round_range(low, high, digits)

    def _bound_share(self, whole: int, digits: int, *, is_majority: bool) -> Share | None:
        """Return the limit of a share whose smaller count is hidden, or None if that may be half of the `whole`."""
        largest_hidden, lowest_whole = self.smallest - 1, self._lowest(whole)
        if 2 * largest_hidden >= lowest_whole:
            return None
        highest_minority, scale = Fraction(largest_hidden, lowest_whole), 10**digits
        if is_majority:
            return Share(floor((1 - highest_minority) * scale) / scale, AT_LEAST)
        return Share(ceil(highest_minority * scale) / scale, AT_MOST)

    def _find_limits(self, part: int, whole: int) -> tuple[Fraction, Fraction]:
        """Return the lowest and the highest share that two rounded counts allow, at least `smallest` ratings apart."""
        fewest = self._lowest(part)
        largest_whole = whole + (self.smallest - 1) // 2
        highest = Fraction(fewest + self.smallest, self._lowest(whole))
        return Fraction(fewest, largest_whole), min(highest, Fraction(1))

    def average(self, counts: Mapping[int, int]) -> float | None:
        """Return the average of scores. `counts` says how often each score was given. Return None if it depends too
        much on counts that are hidden."""
        shown = {score: self.shown(count) for score, count in counts.items()}
        if not any(shown.values()):
            return None
        # the average is lowest if all hidden counts up to some score are as large as they can be, and the others are 0
        splits = [*sorted(shown), max(shown) + 1]
        low = min(_mean({score: self._guess(shown[score], score < split) for score in shown}) for split in splits)
        high = max(_mean({score: self._guess(shown[score], score >= split) for score in shown}) for split in splits)
        return round((low + high) / 2, 1) if high - low <= _SPREAD else None

    def ranking_score(self, good: int, bad: int) -> float | None:
        """Return the number by which venues are ranked: the lower bound of the Wilson interval of the share of good
        ratings.

        A venue with few ratings gets a low number, however good they are. Return None if its ratings are hidden.
        """
        rated = self.shown(good + bad)
        if not rated:
            return None
        shown_good, shown_bad = self.shown(good), self.shown(bad)
        if shown_good is not None and shown_bad is not None:
            share = self._find_lowest_share(shown_good, shown_bad, rated)
        else:
            lowest = self._lowest(rated)
            share = max(0.0, 1 - (self.smallest - 1 if shown_bad is None else shown_bad) / lowest)
        spread = _CONFIDENCE * sqrt(share * (1 - share) / rated + (_CONFIDENCE / (2 * rated)) ** 2)
        return (share + _CONFIDENCE**2 / (2 * rated) - spread) / (1 + _CONFIDENCE**2 / rated)

    def _find_lowest_share(self, good: int, bad: int, rated: int) -> float:
        """Return the lower end of the published range, so that the order agrees with it. The counts are rounded."""
        if self.smallest == 1:
            return good / rated
        low, high = self._find_limits(min(good, bad), rated)
        return float(1 - high if good >= bad else low)

    def _lowest(self, shown: int) -> int:
        """Return the smallest count that is shown as this one."""
        return max(self.smallest, shown - self.smallest // 2)

    def _guess(self, shown: int | None, is_large: bool) -> int:
        """Return the count that is shown. For a hidden count, return the largest value that it can have if `is_large`,
        and otherwise 0."""
        return shown if shown is not None else (self.smallest - 1) * is_large


def _round_range(low: Fraction, high: Fraction, digits: int) -> Share:
    """Return one number if every share in the range is rounded to it. But some ratings must not read as none."""
    for places in range(digits, 1, -1):
        scale = 10**places
        number = round(_multiply(low, scale))
        if number == round(_multiply(high, scale)) and 0 < number < scale:
            return Share(number / scale)
    scale = 10**digits
    return Share(floor(_multiply(low, scale)) / scale, AT_LEAST, ceil(_multiply(high, scale)) / scale)


def _multiply(share: Fraction, scale: int) -> float:
    """One division of integers gives wholes and halves exactly, so the result rounds as the slower `Fraction` would."""
    return share.numerator * scale / share.denominator


def _mean(counts: Mapping[int, int]) -> float:
    return sum(score * count for score, count in counts.items()) / sum(counts.values())
