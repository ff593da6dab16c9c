"""Searches without results are masked at night, and then show a department what to fix."""

from contextlib import contextmanager
from datetime import UTC, date, datetime, timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import ServiceUnavailable
from services.cases.reports.failed_searches import store
from services.cases.reports.failed_searches.masking import mask_searches
from services.cases.reports.findings import queries
from tests.support.cases.transactions import transaction

LAST, TODAY = date(2024, 5, 31), date(2024, 6, 1)
FIRST_OF_JUNE = datetime(2024, 6, 1, 2, tzinfo=UTC)
SEARCHES = {("", "停车位"): 12, ("", "王小明 离婚证"): 6, ("", "李建国 离婚证"): 5, ("civil-affairs", "落户政策"): 11}
RARE = {("", "无人机"): 4, ("", "张伟"): 20, ("", "parking"): 30}

OPERATOR = Actor(subject="olga", client="web", roles=("operator",))


class Searches:
    """The table of searches, in one transaction that is rolled back after the test."""

    def __init__(self, session):
        self.session = session

    @contextmanager
    def transaction(self):
        yield transaction(self.session, now=FIRST_OF_JUNE)

    def words(self):
        return set(self.session.execute(text("SELECT words FROM searches_in_vain")).scalars())

    def findings(self, actor, front_office="", **params):
        tx = transaction(self.session, actor, now=FIRST_OF_JUNE, front_office=front_office)
        return [(each["words"], each["count"]) for each in queries.get_findings(tx, **params)["searches"]]


@pytest.fixture
def searches(cases_database):
    with cases_database.transaction() as session:
        session.execute(text("DELETE FROM searches_in_vain"))
        yield Searches(session)
        session.rollback()


def supervisor(department, **more):
    return Actor(subject="sue", client="web", roles=("officer", "supervisor"), department=department, **more)


def test_searches_are_masked_and_shown_to_the_department_concerned(searches):
    store.add(searches.session, date(2024, 5, 3), SEARCHES)
    store.add(searches.session, LAST, SEARCHES | RARE)
    store.add(searches.session, TODAY, {("", "张三丰"): 1})
    assert searches.findings(OPERATOR) == []
    mask_searches(searches.transaction, TODAY)
    # names and what is in another language are gone, and so is what was searched fewer than five times
    assert searches.words() == {"停车", "** 离婚证", "落户政策", "张三丰"}
    others = [("停车", 24), ("** 离婚证", 22)]
    assert searches.findings(OPERATOR) == [*others, ("落户政策", 22)]
    assert searches.findings(supervisor("transport"), front_office="transport") == others
    assert searches.findings(supervisor("civil-affairs"), front_office="transport") == [("落户政策", 22)]
    assert searches.findings(supervisor("housing"), front_office="transport") == []
    assert searches.findings(supervisor("transport", region="511602"), front_office="transport") == []


def test_searches_are_grouped_by_everyday_words_and_by_the_noun_that_most_share(searches):
    parking = {"停车": 3, "停车位": 3, "停車場在哪": 2}
    boats = {"渔船登记": 3, "王小明的渔船": 2, "渔船保险": 1}
    # the dictionary does not know this as a noun
    chargers = {"充电桩": 4, "充电桩在哪": 1}
    # neither a noun of all kinds of searches makes a group, nor a group that is rare itself
    others = {"无人机登记": 7, "房屋保险": 1, "风筝": 1, "风筝比赛": 1}
    for day in (date(2024, 5, 1), LAST):
        every = parking | boats | chargers | others
        store.add(searches.session, day, {("", words): count for words, count in every.items()})
        mask_searches(searches.transaction, day + timedelta(days=1))
    mask_searches(searches.transaction, TODAY)
    assert searches.findings(OPERATOR) == [("停车", 16), ("无人机登记", 14), ("渔船", 12), ("充电桩", 10)]
    # rare wordings have counted, and are gone
    assert searches.words() == {"停车", "无人机登记", "渔船", "充电桩"}
    # what is saved late is added
    store.add(searches.session, LAST, {("", "车位"): 1})
    mask_searches(searches.transaction, TODAY)
    assert searches.findings(OPERATOR)[0] == ("停车", 17)


def test_searches_are_not_lost_if_they_cannot_be_grouped(searches):
    def fail(texts):
        raise ServiceUnavailable("masking")

    store.add(searches.session, date(2024, 5, 3), {("", "停车位"): 10, ("", "停车场"): 2})
    mask_searches(searches.transaction, LAST)
    with pytest.raises(ServiceUnavailable):
        mask_searches(searches.transaction, TODAY, fail)
    assert searches.findings(OPERATOR) == [("停车位", 10)]
    mask_searches(searches.transaction, TODAY)
    assert searches.findings(OPERATOR) == [("停车", 12)]


def test_the_month_and_the_year_before_are_compared(searches):
    for month, count in ((date(2024, 5, 1), 10), (date(2024, 4, 1), 7), (date(2023, 5, 1), 5), (date(2023, 3, 1), 9)):
        store.add_masked(searches.session, month, store.Stage.GROUPED, {("", "停车位"): count})
    mask_searches(searches.transaction, TODAY)
    tx = transaction(searches.session, supervisor("transport"), now=FIRST_OF_JUNE, front_office="transport")
    assert queries.get_findings(tx)["searches"] == [
        {"words": "停车位", "count": 10, "month_before": 7, "year_before": 5}
    ]
    assert queries.get_findings(tx, "2024-04")["searches"] == []
    store.add_masked(searches.session, date(2024, 5, 1), store.Stage.GROUPED, {("", "落户政策"): 10})
    (_, settling) = queries.get_findings(tx)["searches"]
    assert (settling["month_before"], settling["year_before"]) == (None, None)
    # nobody compares with a month that is older
    assert searches.session.execute(text("SELECT min(since) FROM searches_in_vain")).scalar() == date(2023, 5, 1)


def test_searches_stay_hidden_while_masking_is_unavailable(searches):
    def fail(texts):
        raise ServiceUnavailable("masking")

    store.add(searches.session, LAST, SEARCHES)
    with pytest.raises(ServiceUnavailable):
        mask_searches(searches.transaction, TODAY, fail)
    assert searches.findings(OPERATOR) == []
    assert searches.words() == {words for _, words in SEARCHES}
