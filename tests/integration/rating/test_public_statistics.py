"""Public statistics over a real PostgreSQL: small-count suppression, the first release's format, and rejected
queries."""

import random
import uuid
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.errors import InvalidInput
from services.rating.rating_record import Opinion
from services.rating.statistics import counters, queries, report, snapshots
from services.rating.statistics.counters import SCORES
from tests.support.rating.transactions import rating_transaction

NOW = datetime(2026, 6, 30, 1, 30, tzinfo=UTC)
JUNE, MAY = date(2026, 6, 1), date(2026, 5, 1)


@pytest.fixture
def department():
    return f"department-{uuid.uuid4()}"


@pytest.fixture
def give(rating_database, department):
    """A function that counts `count` ratings with the same score for the department."""

    def count_opinions(count, score, **fields):
        plain = Opinion("x", score, department, "511602", JUNE, "web", is_anonymous=False, item="card")
        with rating_database.transaction() as session:
            counters.count(session, counters.changes_of(replace(plain, **fields)) * count)

    return count_opinions


@pytest.fixture
def publish_snapshot(rating_database):
    def make_edition(smallest=1, now=NOW):
        with rating_database.transaction() as session:
            snapshots.make_snapshot(rating_transaction(session, now=now, figures_smallest_count=smallest))

    return make_edition


@pytest.fixture
def ask(rating_database, department):
    def get_statistics(smallest=5, **filters):
        with rating_database.transaction() as session:
            tx = rating_transaction(session, now=NOW, figures_smallest_count=smallest)
            return queries.get_statistics(tx, {"department": department} | filters)

    return get_statistics


def test_legacy_format_suppresses_the_same_small_counts(give, ask, publish_snapshot, department):
    give(1, 2)
    give(3, 5)
    give(3, 5, is_anonymous=True)
    publish_snapshot()
    card = {"item": "card", "department": department}
    scores = {"1": 0, "2": 1, "3": 0, "4": 0, "5": 6}
    exact = {"count": 7, "average": 4.57, "good_rate": 0.8571, "good_rate_range": None, "scores": scores}
    assert ask(smallest=1)["items"] == [card | exact]
    response = ask()
    hidden = {
        "count": 5,
        "average": None,
        "good_rate": None,
        "good_rate_range": None,
        "scores": dict.fromkeys("1234") | {"5": 5},
    }
    assert response["items"] == [card | hidden]
    assert ask(smallest=10)["items"] == []
    total = response["figures"]["total"]
    assert (total["rated"], total["bad"], total["good_rate"]) == (5, None, None)
    assert total["scores"] == {"1": None, "2": None, "3": None, "4": None, "5": 5}
    exact = ask(smallest=1)["figures"]["total"]
    assert (exact["rated"], exact["bad"], exact["good_rate"], exact["bounds"]) == (7, 1, 0.86, {})


def test_statistics_cover_one_month_or_twelve(give, ask, publish_snapshot):
    give(10, 5)
    give(20, 4, month=MAY, region="511603", channel="app", hall="north", window="3")
    give(40, 1, month=date(2025, 6, 1))
    publish_snapshot()
    figures = ask()["figures"]
    assert (figures["from"], figures["until"], figures["total"]["rated"]) == ("2025-07", "2026-06", 30)
    assert [(row["month"], row["rated"]) for row in figures["months"]] == [("2026-05", 20), ("2026-06", 10)]
    assert [(row["region"], row["rank"]) for row in figures["regions"]] == [("511603", 1), ("511602", 2)]
    assert [(row["hall"], row["window"], row["rated"]) for row in figures["windows"]] == [("north", "3", 20)]
    assert ask(month="2026-05")["figures"]["total"]["rated"] == 20
    assert ask(month="2025-06")["figures"]["total"]["good_rate"] == 0.11
    for chosen in ({"region": "511603"}, {"channel": "app"}, {"hall": "north"}, {"window": "3"}):
        assert ask(**chosen)["figures"]["total"]["rated"] == 20, chosen
    assert ask(item="other", channel="web")["figures"]["total"]["rated"] is None
    # names of windows that only few people have typed are not shown to everybody
    give(4, 1, hall="north", window="the rude one")
    publish_snapshot()
    assert [row["window"] for row in ask()["figures"]["windows"]] == ["3"]


def test_townships_add_up_to_their_district_and_districts_to_the_city(give, ask, publish_snapshot):
    for count, region in enumerate(("511600", "511602", "511602201", "511602201000", "511603202001"), 1):
        give(count, 5, region=region)
    publish_snapshot()

    def rows(region):
        figures = ask(smallest=1, region=region)["figures"]
        return figures["total"]["rated"], {row["district"]: row["rated"] for row in figures["districts"]}

    assert rows("511600") == (15, {"511600": 1, "511602": 9, "511603": 5})
    assert rows("511602") == (9, {"511602": 2, "511602201": 7})
    assert rows("511603") == (5, {"511603202": 5})
    assert rows("511602201") == (7, {"511602201": 7})


def test_small_townships_count_in_their_district_but_not_as_its_own_services(give, ask, publish_snapshot):
    for region in ("511602201", "511602202", "511603", "511621"):
        give(3, 5, region=region, month=MAY)
    publish_snapshot(smallest=5)
    city, district = (ask(region=region)["figures"] for region in ("511600", "511602"))
    assert (city["total"]["rated"], district["total"]["rated"]) == (10, 5)
    assert [(row["district"], row["rated"]) for row in city["districts"]] == [("511602", 5)]
    assert district["districts"] == city["regions"] == city["halls"] == []


def test_a_municipality_is_the_city_of_its_districts_and_counties(give, ask, publish_snapshot):
    for region in ("500103", "500229"):
        give(3, 5, region=region, month=MAY)
    give(5, 5, region="500103")
    publish_snapshot(smallest=5)
    figures = ask(smallest=1, region="500000")["figures"]
    assert figures["total"]["rated"] == 11
    assert [code for code in figures["known"]["regions"] if code.startswith("50")] == ["500000", "500103"]


def test_small_departments_count_in_their_district(give, publish_snapshot, rating_database):
    for _ in range(4):
        give(3, 5, department=str(uuid.uuid4()), region="650202", month=MAY)
    publish_snapshot(smallest=5)
    with rating_database.transaction() as session:
        found = report.get_rating_report(rating_transaction(session, now=NOW), "2026-05", "650202")["current"]
    assert (found["total"]["rated"], found["departments"]) == (10, {})


def test_steps_that_a_successor_takes_over_are_published_five_at_once(
    rating_database, department, ask, publish_snapshot
):
    key = counters.Dimensions(JUNE, department, "511602", "card")
    rates = []
    for changes in ([(key, "opened", 20), (key, "answered", 10)], [(key, "opened", -4)], [(key, "opened", -1)]):
        with rating_database.transaction() as session:
            counters.count(session, changes)
        publish_snapshot(smallest=5)
        rates.append(ask(smallest=1)["figures"]["total"]["answered_rate"])
    assert rates == [0.5, 0.5, 0.67]


def test_the_leaders_report_has_the_public_figures_of_two_months(rating_database, department, give, publish_snapshot):
    def load(month, region):
        with rating_database.transaction() as session:
            return report.get_rating_report(rating_transaction(session, now=NOW), month, region)

    give(12, 5, region="650102001")
    give(6, 1, region="650103", month=MAY)
    publish_snapshot(smallest=5)
    give(20, 1, region="650102001")
    found = load("2026-06", "650100")
    assert {code: row["rated"] for code, row in found["current"]["regions"].items()} == {"650102": 10}
    assert found["current"]["departments"] == {department: found["current"]["total"]}
    assert (found["previous"]["month"], found["previous"]["total"]["bad"]) == ("2026-05", 5)
    assert [month["rated"] for month in found["history"].values()] == [None] * 10 + [5, 10]
    assert list(load("2026-06", "650102")["current"]["regions"]) == ["650102001"]
    assert load("2001-01", "650100")["current"]["total"]["rated"] is None
    for wrong in (("June", None), ("2026-06", "65")):
        with pytest.raises(InvalidInput):
            load(*wrong)


def test_response_and_rectification_rates(rating_database, department, ask, give, publish_snapshot):
    give(60, 1)
    # visits to venues without cases. Nobody knows how many visits there were
    give(40, 5, item=None, place="desk")
    key = counters.Dimensions(JUNE, department, "511602", "card")
    facts = {"opened": 60, "answered": 55, "unfounded": 20, "settled": 30, "in_time": 15}
    facts |= {"satisfied": 20, "dissatisfied": 5, "silent": 5}
    with rating_database.transaction() as session:
        counters.publish(session, [(key, counters.SERVED, 300)])
        counters.count(session, [(key, fact, count) for fact, count in facts.items()])
    publish_snapshot()
    total = ask()["figures"]["total"]
    shares = {"response": 0.2, "answered": 55 / 60, "settled": 0.75, "in_time": 0.5, "satisfied": 0.8}
    exact = ask(smallest=1)["figures"]["total"]
    for name, share in shares.items():
        assert exact[f"{name}_rate"] == round(share, 2)
        assert total[f"{name}_rate"] <= share <= total["upper_bounds"][f"{name}_rate"]


@pytest.mark.bad_input(
    "a request for public statistics with an invalid month, or with a filter for which there is no data"
)
@pytest.mark.parametrize(
    ("asked", "rule"),
    [
        ({"month": "2026-13"}, "format"),
        ({"month": "June"}, "format"),
        ({"month": "2026-07"}, "monthWithFigures"),
        ({"month": "2000-01"}, "monthWithFigures"),
        ({"region": "999999"}, "hasFigures"),
        ({"hall": "a\0"}, "characters"),
        ({"region": "\ud800"}, "hasFigures"),
    ],
)
def test_invalid_filter_is_refused_with_the_available_values(give, ask, publish_snapshot, asked, rule):
    give(1, 5)
    publish_snapshot()
    with pytest.raises(InvalidInput) as refusal:
        ask(**asked)
    (error,) = refusal.value.faults
    assert (error["pointer"], error["rule"]) == (f"/{next(iter(asked))}", rule)
    if rule == "hasFigures":
        assert "511602" in error["value"]


def test_unknown_department_is_an_error_only_with_the_new_filters(give, ask):
    give(1, 5)
    assert ask(department="nobody") == {"items": [], "next": None, "figures": None}
    with pytest.raises(InvalidInput):
        ask(department="nobody", month="2026-06")


def totals(response):
    """Return all rows of statistics in a response. Somebody who compares them with those of another response could find
    out who has rated."""
    lists = ("months", "departments", "regions", "items", "halls", "windows", "channels")
    rows = [row for name in lists for row in response["figures"][name]]
    return [response["items"], response["figures"]["total"], *rows]


@pytest.mark.attack("individual ratings are computed from public statistics")
def test_one_rating_changes_nothing_that_is_public(give, ask, publish_snapshot):
    """Even somebody who reads the statistics just before and just after a rating learns nothing from the difference."""
    give(10, 5)
    publish_snapshot(smallest=5)
    before = totals(ask())
    for count in range(1, 5):
        give(1, 1, is_anonymous=count % 2 == 0)
        assert totals(ask()) == before
        publish_snapshot(smallest=5)
        assert totals(ask()) == before
    give(1, 1)
    assert totals(ask()) == before
    publish_snapshot(smallest=5)
    assert ask()["items"][0]["scores"] == {"1": 5, "2": None, "3": None, "4": None, "5": 10}


@pytest.mark.attack("individual ratings are computed from public statistics")
def test_public_rows_change_by_at_least_the_anonymity_threshold(rating_database, department, publish_snapshot):
    """If a public row changes, it changes by at least as many ratings as hide each other, in whatever order opinions
    are counted. In the end, no rating is missing."""
    rng = random.Random(20260630)
    fields = {"item": ("card", "permit", None), "hall": ("north", "south", None), "channel": ("web", "app", "hall")}
    counts = text(
        f"SELECT month, region, item, hall, channel, {' + '.join(SCORES)} FROM figures WHERE department IN (:own, '')"  # noqa: S608
    )

    def read():
        with rating_database.transaction() as session:
            return {tuple(row[:-1]): row[-1] for row in session.execute(counts, {"own": department})}

    given, before = 0, read()
    for day in range(1, 60):
        changes = []
        for _ in range(rng.randrange(4)):
            chosen = {name: rng.choice(values) for name, values in fields.items()}
            month = NOW.replace(month=7 + day // 31, day=1).date()
            opinion = Opinion("x", rng.randint(1, 5), department, "511602", month, is_anonymous=True, **chosen)
            changes += counters.changes_of(opinion)
            given += 1
        with rating_database.transaction() as session:
            counters.count(session, changes)
        publish_snapshot(smallest=5, now=NOW + timedelta(days=day))
        after = read()
        moved = {after[key] - before.get(key, 0) for key in after}
        assert moved <= {0, *range(5, 100)}
        before = after
    publish_snapshot(smallest=5, now=NOW + timedelta(days=100))
    assert given - sum(read().values()) < 5 * 3
