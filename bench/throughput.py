"""Benchmarks throughput: how many cases can be filed and how many people can sign in, in a second. Both are compared
with the same echo calls through the gateway."""

from __future__ import annotations

import statistics
from dataclasses import dataclass

from bench.logins import log_in_many
from bench.support.filings import CONNECTIONS, file_many, measure_echo, prepare
from cli.local.platform import Platform

ROUNDS = 3


@dataclass(frozen=True, slots=True)
class Rates:
    """How many echo calls, filed cases and sign-ins the platform completes in a second.

    For filed cases, the time until the last email about them was sent counts.
    """

    echoes: float
    filings: float
    logins: float


def measure(platform: Platform, count: int) -> Rates:
    """Return the medians of several rounds. Each round measures all three rates.

    `count` is the number of cases that are filed in a round.
    """
    rounds = [_measure_round(platform, count) for _ in range(ROUNDS)]
    echoes, filings, logins = map(statistics.median, zip(*rounds, strict=True))
    return Rates(echoes, filings, logins)


def _measure_round(platform: Platform, count: int) -> tuple[float, float, float]:
    # each round has a new token, because on a slow machine a token does not live long enough for all of them
    token, form = prepare(platform)
    echoes = measure_echo(platform, token)
    filings = count / file_many(platform, token, form, count, CONNECTIONS)
    return echoes, filings, log_in_many(platform)
