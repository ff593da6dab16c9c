"""Months that people type into a filter."""

import pytest

from onehall.contracts.errors import InvalidInput
from services.cases.reports.statistics.params import read_month
from services.rating.statistics.validation import month_of


@pytest.mark.parametrize("typed", ["２０２６-11", "20２６-11", "2026-1１", "٢٠٢٦-11"])
def test_non_ascii_digits_are_invalid_input(typed: str) -> None:
    with pytest.raises(InvalidInput):
        read_month(typed, "/month")
    assert month_of(typed) is None
