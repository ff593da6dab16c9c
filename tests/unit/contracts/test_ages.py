"""Everybody reaches an age on one day, wherever the platform asks for it."""

from datetime import UTC, date, datetime, timedelta

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from chassis.domain.working_days import LOCAL, add_months, age_on, birthday
from services.cases.filing.eligibility.domain import unmet_conditions
from services.identity.delegation.mandates.domain import MAJORITY, majority
from services.identity.oauth.web_sessions.commands import _age


@given(st.dates(date(1920, 1, 1), date(2030, 12, 31)))
@example(date(2008, 2, 29))
@example(date(2004, 3, 1))
def test_who_comes_of_age_does_so_everywhere_on_the_same_day(born):
    day = birthday(born, MAJORITY)
    assert majority(born) == datetime(day.year, day.month, day.day, tzinfo=LOCAL)
    adults = {"field": "born", "age": {"from": MAJORITY}, "otherwise": {}}
    children = {"field": "born", "age": {"to": MAJORITY - 1}, "otherwise": {}}
    for today, is_adult in ((day - timedelta(days=1), False), (day, True)):
        noon = datetime(today.year, today.month, today.day, 4, tzinfo=UTC)
        assert age_on(today, born) == _age(born.isoformat(), noon) == MAJORITY - (not is_adult)
        assert [not list(unmet_conditions([each], {"born": born}, {}, today)) for each in (adults, children)] == [
            is_adult, not is_adult
        ]  # fmt: skip


@pytest.mark.parametrize(
    ("born", "age", "day"),
    [
        (date(2008, 2, 29), 18, date(2026, 2, 28)),
        (date(2008, 2, 29), 20, date(2028, 2, 29)),
        (date(2008, 3, 1), 18, date(2026, 3, 1)),
    ],
)
def test_a_birthday_that_a_year_does_not_have_is_the_last_day_of_february(born, age, day):
    assert birthday(born, age) == day


def test_a_period_of_months_ends_with_a_shorter_month():
    assert add_months(date(2026, 8, 31), 6) == date(2027, 2, 28)
