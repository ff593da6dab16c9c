"""Which groups of people fare worse than the others, and how the statistics hide how a few people fared."""

from datetime import date

import pytest

from services.cases.catalogue.yaml_loader import shipped
from services.cases.reports.fairness.comparison import compare
from services.cases.reports.fairness.domain import Sums, groups_of

FORM = {
    "properties": {
        "number": {"x-known": "id-number"},
        "born": {"x-known": "birth-date"},
        "mother": {"x-known": "somebody-else"},
        "other": {},
    }
}
DAY = date(2026, 11, 3)


@pytest.mark.parametrize(
    ("answers", "groups"),
    [
        ({"number": "11010519491231002X"}, {"age": "from-60", "document": "id_number"}),
        ({"number": "DEU C01X00T47", "born": "1991-11-04"}, {"age": "under-35", "document": "passport"}),
        ({"number": "DEU C01X00T47", "born": "1991-11-03"}, {"age": "35-to-59", "document": "passport"}),
        ({"born": "1966-11-03"}, {"age": "from-60"}),
        ({"born": "1966-11-04"}, {"age": "35-to-59"}),
        ({"mother": "11010519491231002X", "other": "11010519491231002X"}, {}),
        ({"number": 7, "born": "soon"}, {}),
        ({"born": "2030-01-01"}, {}),
    ],
)
def test_only_answers_about_the_applicant_determine_a_group(answers, groups):
    assert dict(groups_of(FORM, answers, DAY)) == groups


def compared(old, young):
    return compare([("x", "age", "from-60", old), ("x", "age", "under-35", young)], shipped())


def test_a_group_that_is_sent_back_more_often_stands_out():
    (item,) = compared(Sums(100, 40, 10, 50, 300), Sums(200, 20, 20, 20, 500))
    young, old = item["groups"]
    assert (old["value"], old["decided"], old["corrected"]) == (
        "from-60",
        100,
        {"share": 0.37, "bound": "at_least", "upper": 0.44},
    )
    assert (old["worse"], young["worse"]) == (["corrected", "at_counter"], [])


def test_a_group_that_waits_longer_stands_out():
    (item,) = compared(Sums(100, 0, 0, 0, 1_000), Sums(200, 0, 0, 0, 1_000))
    assert [group["worse"] for group in item["groups"]] == [[], ["days"]]


def test_small_differences_and_small_groups_do_not_stand_out():
    assert compared(Sums(100, 12, 0, 0, 300), Sums(200, 20, 0, 0, 500)) == []
    # thirty of sixty, and eight of twenty: this may be chance
    assert compared(Sums(60, 30, 0, 0, 100), Sums(20, 8, 0, 0, 50)) == []
    assert compared(Sums(12, 12, 12, 12, 500), Sums(200, 20, 0, 0, 500)) == []


def test_group_of_four_is_suppressed():
    (item,) = compare(
        [
            ("x", "age", "from-60", Sums(100, 40, 0, 0, 0)),
            ("x", "age", "under-35", Sums(200, 0, 0, 0, 0)),
            ("x", "age", "35-to-59", Sums(4, 4, 4, 4, 4)),
        ],
        shipped(),
    )
    assert [group["value"] for group in item["groups"]] == ["under-35", "from-60"]


def test_one_case_more_or_less_changes_no_count():
    """Two people in a group of forty cannot be inferred from the statistics before and after."""
    views = {
        str(compared(Sums(40 + more, 20, 5, 5, 40 * 3), Sums(200, 20, 0, 0, 600))[0]["groups"][1]["decided"])
        for more in (-2, -1, 0, 1, 2)
    }
    assert views == {"40"}
