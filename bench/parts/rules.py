"""The benchmarks that need no platform."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from bench import catalogue_search, form_prints, logins, token_verification
from bench.support.results_table import Result, Table


def report_rules(table: Table, state: Path) -> None:
    """Measure what needs no platform: the check of access tokens, the catalogue, and prints of forms."""
    table.fill("access tokens", 300, token_results)
    table.fill("catalogue", 300, catalogue_results)
    table.fill("prints", 300, form_prints.measure)


def token_results() -> Iterator[Result]:
    rates = token_verification.measure()
    # the aim is the measured ratio: most of the time goes to the signature, whose speed depends on the processor alone
    name = f"access tokens checked over a bare JWT library ({rates.new:,.0f}/{rates.bare:,.0f} a second)"
    yield Result.at_least(name, rates.new / rates.bare, 0.75)
    yield Result("cached access tokens checked in a second", f"{rates.cached:,.0f}")
    yield Result("one password hash (argon2id), CPU", f"{logins.measure_hash():.0f} ms")


def catalogue_results() -> Iterator[Result]:
    few, many = catalogue_search.measure_search()
    # a scan would take ten times as long, and the index must save half of that
    name = f"search, 95th percentile, a district over a tenth ({many:.1f}/{few:.1f} ms)"
    yield Result.at_most(name, many / few, 5, "{:.1f}")
    for name, (few, many) in catalogue_search.measure_proofs().items():
        # linear growth gives 10 and quadratic growth 100; the margin is for cache misses and garbage collection
        yield Result.at_most(f"{name}, 10,000 items over 1,000 ({many:.0f}/{few:.0f} ms)", many / few, 20, "{:.1f}")
