"""Measures how many cases this machine can file in a second, so that every load can be a share of that.

With a fixed load, one machine would have little to do, and another would stop.
"""

from __future__ import annotations

from dataclasses import dataclass
from functools import cache

from bench.support.filings import file_many, prepare
from cli.local.platform import Platform

CONNECTIONS = 8
WARM_UP, FILINGS = 40, 240
MIN_FILINGS = 20
"""The smallest number of filings in a load. A median of fewer would be meaningless."""


@dataclass(frozen=True, slots=True)
class Load:
    """A load of cases that are filed at an even rate: `count` cases, `rate` of them in a second."""

    rate: float
    count: int


def share(platform: Platform, part: float, seconds: float) -> Load:
    """Return a load that lasts about `seconds`, at the share `part` of the machine's capacity."""
    rate = part * capacity(platform)
    return Load(rate, max(MIN_FILINGS, round(rate * seconds)))


@cache
def capacity(platform: Platform) -> float:
    """Return how many cases the machine can file in a second, including the emails about them."""
    token, form = prepare(platform)
    file_many(platform, token, form, WARM_UP, CONNECTIONS)
    return FILINGS / file_many(platform, token, form, FILINGS, CONNECTIONS)
