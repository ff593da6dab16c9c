"""The bugs that the journeys find today, as strict expected failures. Whoever fixes one deletes its row.

A row expects its check to fail in every journey that has one value of each of its groups, and none of `unless`. If the
check is made there and holds, the journey's test fails.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from tests.journeys.dimensions import Combination
    from tests.journeys.model import Journey


@dataclass(frozen=True)
class KnownFailure:
    """`when` has groups of values, separated by commas. `unless` is one group."""

    mechanism: str
    check: str
    when: str
    bug: str
    unless: str = ""

    def applies_to(self, combination: Combination) -> bool:
        names = set(combination.names)
        has_groups = all(names.intersection(group.split()) for group in self.when.split(","))
        return has_groups and names.isdisjoint(self.unless.split())


MECHANISMS = ("parties", "tasks", "recipients", "personal data", "bookings")

KNOWN_FAILURES: tuple[KnownFailure, ...] = ()


def list_expected(journey: Journey) -> list[KnownFailure]:
    """A journey that has ended early has not made all checks, and nothing is expected of those."""
    return [row for row in KNOWN_FAILURES if row.check in journey.checked and row.applies_to(journey.combination)]


def list_unknown(journey: Journey) -> list[str]:
    """Return the checks that have failed although no row expects it."""
    expected = {row.check for row in list_expected(journey)}
    return [check for check in journey.violations if check not in expected]


def list_fixed(journey: Journey) -> list[KnownFailure]:
    return [row for row in list_expected(journey) if row.check not in journey.violations]
