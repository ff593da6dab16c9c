"""How `make bench ARGS=released` compares today's version with the released ones."""

import pytest

from bench.released.compare import compare
from bench.released.ratios import NotMeasured, Quantity, Rounds
from bench.released.versions import RELEASED, TODAY
from bench.support.results_table import Table

FILINGS = Quantity("filings a second", "", more_is_better=True, aim=1.4)
START = Quantity("start", "s")


def rounds(quantity: Quantity, **values: list[float | None]) -> Rounds:
    """Return the measurements of a quantity in several rounds. `values` has one value for each version and round.
    `None` means that the version could not be measured in this round."""
    made = Rounds(quantity)
    for version, measured in values.items():
        for number, value in enumerate(measured):
            if value is not None:
                made.note(version, (number, 0), value)
    return made


def test_ratio_above_one_means_better_for_every_quantity() -> None:
    assert rounds(FILINGS, today=[30], old=[20]).ratio(TODAY, ["old"]) == 1.5
    assert rounds(START, today=[20], old=[30]).ratio(TODAY, ["old"]) == 1.5


def test_a_machine_that_becomes_slower_changes_no_ratio() -> None:
    drifting = rounds(START, today=[10, 20, 40], old=[11, 22, 44])

    assert drifting.ratio(TODAY, ["old"]) == pytest.approx(1.1)


def test_today_is_compared_with_the_best_released_version() -> None:
    assert rounds(START, today=[10, 10], first=[20, 20], second=[9, 9]).ratio(TODAY, ["first", "second"]) == 0.9


def test_only_rounds_that_have_both_are_compared() -> None:
    assert rounds(START, today=[10, None, 10], old=[20, 1, None]).ratio(TODAY, ["old"]) == 2
    with pytest.raises(NotMeasured, match="old"):
        rounds(START, today=[10, None], old=[None, 10]).ratio(TODAY, ["old"])


def test_comparison_fails_as_slower_if_one_ratio_is_too_low(capsys: pytest.CaptureFixture[str]) -> None:
    table = Table()

    compare(table, [rounds(START, today=[10], old=[9]), rounds(FILINGS, today=[30], old=[20])], [TODAY, "old"])

    assert capsys.readouterr().out.endswith("\nslower\n")
    assert table.has_failures


def test_ratio_within_tolerance_of_the_best_release_passes(capsys: pytest.CaptureFixture[str]) -> None:
    table = Table()

    compare(table, [rounds(START, today=[10], old=[9.6])], [TODAY, "old"])

    assert "0.96" in capsys.readouterr().out
    assert not table.has_failures


def test_an_aim_is_shown_beside_the_ratio_to_the_first_release(capsys: pytest.CaptureFixture[str]) -> None:
    values: dict[str, list[float | None]] = {TODAY: [30], RELEASED[0]: [20], RELEASED[1]: [30]}

    compare(Table(), [rounds(FILINGS, **values)], list(values))

    assert capsys.readouterr().out.split()[-3:] == ["1.50", ">=", "1.40"]


def test_measurement_without_a_baseline_is_a_failure(capsys: pytest.CaptureFixture[str]) -> None:
    table = Table()

    compare(table, [rounds(START, today=[10])], [TODAY, "old"])

    assert "FAILED" in capsys.readouterr().out
    assert table.has_failures
