"""Statistics that are calculated from counts."""

import statistics
from types import SimpleNamespace

from hypothesis import given
from hypothesis import strategies as st

from services.cases.reports.statistics.calculations import NAMES, Exceeded, counts_of, percentile, times_of

BOTH = Exceeded.PROMISED | Exceeded.STATUTORY


def row(event="case.approved", days=3, exceeded=Exceeded.NONE, count=1):
    return SimpleNamespace(event=event, days=days, exceeded=exceeded.value, count=count)


@given(st.lists(st.integers(0, 400), min_size=1, max_size=200))
def test_median_and_90th_percentile_use_the_nearest_rank(values):
    counts = {value: values.count(value) for value in values}
    assert percentile(counts, 50) == statistics.median_low(values)
    late = percentile(counts, 90)
    assert late in values
    assert sum(value <= late for value in values) >= 0.9 * len(values)
    assert sum(value < late for value in values) < 0.9 * len(values)


def test_shares_are_of_decisions_and_separate_for_each_deadline():
    rows = [
        row(count=6),
        row(exceeded=Exceeded.PROMISED, count=2, event="case.refused"),
        row(exceeded=Exceeded.STATUTORY),
        row(exceeded=BOTH, days=40),
    ]
    times = times_of(rows)
    assert (times["decided"], times["within_promised"], times["within_statutory"]) == (10, 0.7, 0.8)
    assert (times["median_days"], times["p90_days"]) == (3, 3)
    assert counts_of([row("case.submitted", count=99), *rows]) == dict.fromkeys(NAMES.values(), 0) | {
        "filed": 99,
        "approved": 8,
        "refused": 2,
    }


def test_one_late_decision_is_never_rounded_away():
    times = times_of([row(count=50_000), row(exceeded=BOTH)])
    assert (times["within_promised"], times["within_statutory"]) == (0.9999, 0.9999)


def test_the_stored_values_stay():
    assert [Exceeded.NONE, Exceeded.PROMISED, Exceeded.STATUTORY, BOTH] == [0, 1, 2, 3]


def test_without_a_decision_there_is_no_share():
    assert times_of([])["within_promised"] is None
