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
    p95, count = catalogue_search.measure_search()
    yield Result.at_most(f"search among {count:,} service items, 95th percentile", p95, 20, "{:.1f} ms")
    right, circle = catalogue_search.measure_proofs()
    yield Result.at_most("proofs of 10,000 service items checked", right, 2, "{:.2f} s")
    yield Result.at_most("the same where they are one circle", circle, 2, "{:.2f} s")
