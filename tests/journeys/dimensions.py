"""The combinations of values that exist, and the sets of them that the tests run.

To add a value:

1. Write a class in the file of its dimension, and add an instance to the tuple at the file's end.

2. Make the class act as a user would. Record the expected effects in the `Journey`: who has access, which tasks are
pending, and which notifications must be sent. Find elements of a page by form, field name, link target and text, never
by CSS class.

3. If some combinations with your value cannot exist, return the reason from the class's method `why_not`.

4. Try it with `--journey`. Then run the whole of `tests/e2e/test_journeys.py`, because a new value reshuffles the
journeys that are not pinned. Run the new value's triples once, with `--further-journeys=all -k <value>`.

5. If a journey finds a bug that needs a combination of three or more values, add that journey to `PINNED`.
"""

from __future__ import annotations

import itertools
from collections.abc import Iterable
from functools import cache
from typing import Any, NamedTuple

from covertable import make

from tests.journeys.applicants import APPLICANTS, Applicant
from tests.journeys.catalogue import SERVICES, Service
from tests.journeys.changes import CHANGES, Change
from tests.journeys.channels import CHANNELS, Channel
from tests.journeys.courses import COURSES, Course


class Combination(NamedTuple):
    applicant: Applicant
    channel: Channel
    service: Service
    course: Course
    change: Change

    @classmethod
    def parse(cls, journey_id: str) -> Combination:
        """Raise `ValueError` with the reason if there is no such journey."""
        names = journey_id.split("-")
        if len(names) != len(cls._fields):
            raise ValueError(f"the id of a journey is {'-'.join(cls._fields).upper()}")
        values = []
        for name, (dimension, known) in zip(names, DIMENSIONS.items(), strict=True):
            if name not in known:
                raise ValueError(f"{name} is no {dimension}; choose from {', '.join(known)}")
            values.append(known[name])
        combination = cls(*values)
        if reason := combination.why_not():
            raise ValueError(f"{journey_id} cannot exist: {reason}")
        return combination

    @property
    def names(self) -> tuple[str, ...]:
        return tuple(value.name for value in self)

    @property
    def id(self) -> str:
        return "-".join(self.names)

    @property
    def is_proved(self) -> bool:
        return self.applicant.name not in ("unverified", "family") and self.channel.name != "partner"

    @property
    def is_approved_at_once(self) -> bool:
        return self.service.is_automatic and self.is_proved and not self.course.wants_officer

    @property
    def is_confirmed_online(self) -> bool:
        return self.service.is_filled_online and self.channel.name not in ("counter", "partner")

    def why_not(self) -> str | None:
        return next(filter(None, (value.why_not(self) for value in self)), None)


DIMENSIONS: dict[str, dict[str, Any]] = {
    dimension: {value.name: value for value in values}
    for dimension, values in zip(Combination._fields, (APPLICANTS, CHANNELS, SERVICES, COURSES, CHANGES), strict=True)
}

PINNED = (
    "handler-web-bundle-correct-nothing",
    "family-api-bundle-question-republished",
    "representative-app-written-renew-leaves",
    "representative-counter-bundle-question-conflict",
    "representative-api-imported-book-closed",
    "handler-app-written-recheck-renamed",
    "owner-counter-imported-refuse-nothing",
    "owner-counter-written-correct-deregistered",
    "offline-partner-imported-question-nothing",
    "outsider-kiosk-written-approve-conflict",
    "person-web-inperson-book-nothing",
    "offline-partner-inperson-approve-nothing",
    "person-web-listed-approve-closed",
    "person-app-automatic-approve-republished",
    "handler-web-filled-correct-leaves",
    "person-app-filled-correct-nothing",
    "offline-partner-filled-correct-merged",
    "family-api-filled-correct-nothing",
    "parent-counter-imported-correct-nothing",
    "person-web-written-change-nothing",
    "person-web-lacking-approve-nothing",
    "person-kiosk-written-cancel-nothing",
    "family-web-enquiry-correct-nothing",
    "offline-counter-written-revoke-nothing",
    "outsider-web-template-transfer-nothing",
    "unverified-web-bundle-refuse-nothing",
)
"""Journeys that have found a bug which takes three or more values, and automatic approvals and corrected forms, which
take as many. The last ones have rare values that CI would miss. A new value reshuffles only the others."""


@cache
def list_possible() -> list[Combination]:
    product = itertools.product(*(values.values() for values in DIMENSIONS.values()))
    return [combination for combination in map(Combination._make, product) if not combination.why_not()]


def covered_by(combinations: Iterable[Combination], strength: int) -> set[tuple[str, ...]]:
    """Return the pairs or triples of values that occur in these combinations."""
    return {names for combination in combinations for names in itertools.combinations(combination.names, strength)}


@cache
def cover(strength: int) -> list[Combination]:
    """Return the pinned journeys, and further ones until every possible pair (2) or triple (3) of values occurs."""
    dimensions = list(DIMENSIONS)
    # The generator fills a row value by value, so it has to know which partial rows can be completed.
    constraints = []
    for size in range(2, len(dimensions) + 1):
        possible = covered_by(list_possible(), size)
        for keys in itertools.combinations(dimensions, size):

            def is_possible(row: dict[str, str], keys: tuple[str, ...] = keys, possible: Any = possible) -> bool:
                return tuple(row[key] for key in keys) in possible

            constraints.append({"operator": "fn", "requires": keys, "evaluate": is_possible})
    factors = {dimension: list(values) for dimension, values in DIMENSIONS.items()}
    presets = [dict(zip(dimensions, Combination.parse(journey_id).names, strict=True)) for journey_id in PINNED]
    rows = make(factors, strength=strength, presets=presets, constraints=constraints)
    generated = ("-".join(row[dimension] for dimension in dimensions) for row in rows)
    return [Combination.parse(journey_id) for journey_id in dict.fromkeys((*PINNED, *generated))]


def list_for_ci() -> list[Combination]:
    """Return the pinned journeys, and as few further ones as bring in every value. Each costs CI about ten seconds."""
    chosen = cover(2)[: len(PINNED)]
    missing = covered_by(cover(2), 1) - covered_by(chosen, 1)
    while missing:
        best = max(cover(2), key=lambda journey: len(covered_by([journey], 1) & missing))
        chosen.append(best)
        missing -= covered_by([best], 1)
    return chosen


def select_sixth(commit: str | None) -> int:
    """Return a number from 1 to 6. A tree without git gets the first sixth."""
    return int(commit or "0", 16) % 6 + 1


def list_for_long_run(sixth: int | None = None) -> list[Combination]:
    """Return the pairs that CI has no time for, and the further journeys that complete the triples: all, or a sixth."""
    for_pairs = set(cover(2))
    further = [combination for combination in cover(3) if combination not in for_pairs]
    if sixth is not None:
        further = further[sixth - 1 :: 6]
    in_ci = set(list_for_ci())
    return [combination for combination in cover(2) if combination not in in_ci] + further
