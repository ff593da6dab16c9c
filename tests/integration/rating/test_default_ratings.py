"""Cases that nobody has rated, which a region counts as fairly satisfied, over a real PostgreSQL."""

import random
import uuid
from collections import Counter
from datetime import timedelta

import pytest
from pydantic import ValidationError
from sqlalchemy import text

from chassis.db import job_scheduler
from services.rating import default_ratings
from services.rating.encounters.invitations import REMINDER
from services.rating.settings import RatingSettings
from services.rating.statistics.queries import get_figures
from tests.support.rating.encounters import MORNING, Case
from tests.support.rating.nightly_jobs import NIGHT, pass_night, serve
from tests.support.rating.transactions import rating_transaction

CLOSED = 3
WITH_RULE, WITHOUT = "511602", "510104"
DAYS = 7
RULE = {"rating_default_days": f"{WITH_RULE}={DAYS}, 500103=30"}


class City:
    def __init__(self, database):
        self.database, self.department, self.latest = database, f"department-{uuid.uuid4()}", MORNING

    def close(self, region=WITH_RULE):
        """Close a new case in this region, and invite its applicant to rate it. The region's rule for cases that nobody
        rates is the one of this moment."""
        case = Case(self.database, department=self.department, region=region)
        self.hear(case, CLOSED)
        return case

    def hear(self, case, sequence):
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(
                "tests.support.rating.encounters.rating_transaction", lambda *a, **k: rating_transaction(*a, **k | RULE)
            )
            case.hear(sequence)

    def pass_days(self, case, days):
        case.now += timedelta(days=days)
        self.latest = max(self.latest, case.now)

        def count(session, due):
            if due.key == case.number:
                default_ratings.count_unrated(rating_transaction(session, now=case.now, **RULE), due)

        job_scheduler.run_due(self.database, "rating", default_ratings.DEFAULT, count, case.now)

    def counted(self):
        """Return the public statistics of each region after the next night: how many cases count by default, how many
        have a score of 3, and how many were closed."""
        pass_night(self.database, self.latest + NIGHT, figures_smallest_count=1, **RULE)
        with self.database.transaction() as session:
            rows = session.execute(
                text(
                    "SELECT region, sum(by_default), sum(score_3), sum(served) FROM figures"
                    " WHERE department = :department GROUP BY region"
                ),
                {"department": self.department},
            )
            return {row[0]: tuple(map(int, row[1:])) for row in rows}


@pytest.fixture
def city(rating_database):
    return City(rating_database)


def test_default_rating_is_counted_separately_from_ratings(city):
    case, elsewhere = city.close(), city.close(WITHOUT)
    city.pass_days(case, DAYS - 1)
    assert city.counted()[WITH_RULE] == (0, 0, 1)
    for each in (case, elsewhere):
        city.pass_days(each, 1)
    assert city.counted() == {WITH_RULE: (1, 0, 1), WITHOUT: (0, 0, 1)}
    with city.database.transaction() as session:
        tx = rating_transaction(session, now=case.now, figures_smallest_count=1)
        total = get_figures(tx, {"department": city.department})["total"]
    assert (total["by_default"], total["rated"], total["good_rate"], total["response_rate"]) == (1, 0, None, 0)


@pytest.mark.parametrize("is_anonymous", [True, False])
def test_late_rating_removes_the_default_rating(city, is_anonymous):
    case = city.close()
    city.pass_days(case, DAYS)
    case.rate(CLOSED, 3, is_anonymous=is_anonymous)
    assert city.counted()[WITH_RULE] == (0, 1, 1)


def test_default_count_does_not_reveal_the_only_anonymous_rater(city):
    case = city.close()
    serve(city.database, 4, entries=(1,), department=city.department, region=WITH_RULE)
    case.rate(CLOSED, 3, is_anonymous=True)
    pass_night(city.database, MORNING + NIGHT, **RULE)
    with city.database.transaction() as session:
        found = "SELECT count(*) FROM anonymous_ratings WHERE department = :department"
        assert session.execute(text(found), {"department": city.department}).scalar_one() == 1
    assert city.counted()[WITH_RULE][0] == 0


@pytest.mark.parametrize("is_anonymous", [True, False])
def test_case_rated_in_time_gets_no_default_rating(city, is_anonymous):
    case = city.close()
    case.rate(CLOSED, 3, is_anonymous=is_anonymous)
    city.pass_days(case, DAYS)
    assert city.counted()[WITH_RULE] == (0, 1, 1)


@pytest.mark.parametrize("waited", [1, DAYS])
def test_reopened_case_gets_no_default_rating_until_decided_again(city, waited):
    case = city.close()
    city.pass_days(case, waited)
    case.events = (*case.events[:CLOSED], "case.reopened", "case.closed")
    city.hear(case, CLOSED + 1)
    city.pass_days(case, DAYS)
    assert city.counted()[WITH_RULE][0] == 0
    with city.database.transaction() as session:
        assert job_scheduler.time_of(session, REMINDER, case.number) is None
    city.hear(case, CLOSED + 2)
    city.pass_days(case, DAYS)
    assert city.counted()[WITH_RULE][0] == 1


def test_the_count_equals_a_recount(city):
    rng, silent = random.Random(7), Counter()
    for _ in range(60):
        region, is_rated, waited = rng.choice((WITH_RULE, WITHOUT)), False, 0
        case = city.close(region)
        for step in rng.sample(("rate", "wait", "wait"), 3):
            if step == "wait":
                days = rng.choice((3, DAYS, 40))
                city.pass_days(case, days)
                waited += days
            elif rng.random() < 0.7:
                case.rate(CLOSED, 5, is_anonymous=rng.random() < 0.3)
                is_rated = True
        silent[region] += region == WITH_RULE and waited >= DAYS and not is_rated
    assert {region: counts[0] for region, counts in city.counted().items()} == silent
    assert 0 < silent[WITH_RULE] < 30


@pytest.mark.parametrize("wrong", ["7", "511602=0", "511602=x", "511602=7,511602=8", "511602=7;510104=8"])
def test_invalid_rule_is_rejected_at_startup(wrong):
    with pytest.raises(ValidationError, match="region=days"):
        RatingSettings(rating_default_days=wrong)
