"""Small counts are suppressed, even from people who subtract other statistics. Departments with few ratings do not lead
the list."""

import itertools
import random

import pytest

from chassis.domain.small_count_suppression import Share, Suppression

FIVE, EXACT = Suppression(5), Suppression(1)


def test_small_counts_are_hidden_and_others_are_rounded():
    counts = (0, 1, 4, 5, 7, 8, 12, 13, 1_002)
    assert [FIVE.shown(count) for count in counts] == [
        None,
        None,
        None,
        5,
        5,
        10,
        10,
        15,
        1_000,
    ]
    assert [EXACT.shown(count) for count in (0, 1, 7)] == [0, 1, 7]


@pytest.mark.attack("individual ratings are computed from public statistics")
@pytest.mark.parametrize("others", [1, 2, 3, 8])
def test_suppressed_count_cannot_be_derived_from_the_total(others):
    """The test tries everything that somebody may know: the rounded total, and the rounded counts of all others."""
    for shown in range(5, 40, 5):
        exact = [count for count in range(5, 50) if FIVE.shown(count) == shown]
        sums = range(others * min(exact), others * max(exact) + 1)
        for total in {FIVE.shown(each + hidden) for each in sums for hidden in range(5)}:
            possible = {hidden for hidden in range(5) for each in sums if FIVE.shown(each + hidden) == total}
            assert len(possible) > 1 or possible in ({0}, {4}), (shown, total)


def test_shares_reveal_no_more_than_the_rounded_counts():
    assert FIVE.share(412, 17) == FIVE.share(415, 13) == Share(0.95, "at_least", 0.97)
    assert FIVE.share(17, 412) == Share(0.03, "at_least", 0.05)
    assert FIVE.share(97, 3) == FIVE.share(100, 0) == FIVE.share(96, 4) == Share(0.95, "at_least")
    assert FIVE.share(3, 97) == Share(0.05, "at_most")
    assert FIVE.share(9_990, 10) == Share(0.999)
    assert FIVE.share(4_850, 150) == Share(0.97)
    assert FIVE.share(4_995, 5) == Share(0.997, "at_least", 1.0)
    assert FIVE.share(4, 0) is None
    assert FIVE.share(5, 0) is None
    assert EXACT.share(5, 1) == Share(0.83)
    assert EXACT.share(0, 0) is None


def draw_counts():
    """All small pairs, and large ones with a seed."""
    draw = random.Random(7)
    large = [(draw.randrange(10 ** draw.randint(2, 6)), draw.randrange(10 ** draw.randint(1, 4))) for _ in range(2_000)]
    return [*itertools.product(range(60), repeat=2), *large]


@pytest.mark.parametrize("smallest", [1, 4, 5, 10])
def test_every_published_share_contains_the_true_one(smallest):
    hiding = Suppression(smallest)
    for good, bad in draw_counts():
        share, worth = hiding.share(good, bad), hiding.ranking_score(good, bad)
        if share is None:
            continue
        real = good / (good + bad)
        if share.bound is None:
            assert abs(real - share.value) <= 0.005 + 1e-9, (good, bad)
        elif share.upper is not None:
            assert share.value <= real <= share.upper, (good, bad)
            assert (share.upper - share.value) * (good + bad) >= smallest - 1e-9, (good, bad)
        else:
            assert real >= share.value if share.bound == "at_least" else real <= share.value, (good, bad)
        assert worth is not None
        assert good >= bad or worth < 0.5, (good, bad)


@pytest.mark.attack("individual ratings are computed from public statistics")
def test_a_share_follows_from_the_rounded_counts_so_no_difference_of_shares_reveals_more():
    published = {}
    for good, bad in draw_counts():
        rounded = (FIVE.shown(good), FIVE.shown(bad), FIVE.shown(good + bad))
        figures = (FIVE.share(good, bad), FIVE.ranking_score(good, bad))
        assert published.setdefault(rounded, figures) == figures, (good, bad)


def test_the_worse_of_two_homes_does_not_look_better():
    assert FIVE.share(25, 7) == Share(0.64, "at_least", 0.85)
    assert FIVE.share(32, 8) == Share(0.65, "at_least", 0.81)
    assert FIVE.ranking_score(25, 7) < FIVE.ranking_score(32, 8)


def test_an_average_that_depends_on_hidden_counts_is_hidden():
    assert FIVE.average({1: 2, 2: 0, 3: 1, 4: 10, 5: 212}) == 4.9
    assert FIVE.average({1: 4, 2: 0, 3: 0, 4: 0, 5: 6}) is None
    assert FIVE.average({1: 0, 2: 0, 3: 0, 4: 0, 5: 4}) is None
    assert FIVE.average({1: 10, 2: 10, 3: 10, 4: 10, 5: 10}) == 3.0


def test_three_good_ratings_do_not_come_before_a_thousand():
    for hiding in (FIVE, EXACT):
        few, some, many, bad = (hiding.ranking_score(*each) for each in ((3, 0), (12, 0), (960, 40), (500, 500)))
        assert many > (some or 0) > 0
        assert many > (few or 0)
        assert many > bad
    assert FIVE.ranking_score(3, 0) is None
    assert EXACT.ranking_score(0, 3) == pytest.approx(0)
