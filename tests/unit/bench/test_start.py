"""How `make bench ARGS=start` states its results."""

from bench.released.ratios import Rounds
from bench.released.start import BASELINE, FIRST_PAGE, LATEST, list_ratios
from bench.support.results_table import Result


def test_half_the_time_is_a_ratio_of_one_half_beside_its_aim():
    rounds = Rounds(FIRST_PAGE)
    rounds.note(LATEST, (0, 0), 50)
    rounds.note(BASELINE, (0, 0), 100)
    assert list(list_ratios({FIRST_PAGE: rounds})) == [Result(FIRST_PAGE.name, "0.50", "<= 1.00")]
