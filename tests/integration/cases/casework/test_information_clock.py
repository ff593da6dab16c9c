"""The time limit of a request for government information counts from its receipt. A guess gives no later day."""

from datetime import UTC, datetime

import pytest

from chassis.domain.working_days import WEEKDAYS, add_days, day_of
from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.in_memory import Catalogue
from tests.support.cases.result_drafts import CHINESE, Office, service

RECEIVED = datetime(2026, 3, 2, 2, tzinfo=UTC)
TERMS = {"promised_days": 15, "statutory_days": 20}
ITEMS = [
    service("named", name="政府信息依申请公开", **TERMS),
    service("stated", name="资料索取", information_request=True, **TERMS),
    service("denied", name="企业信息公开", information_request=False, **TERMS),
    service("long", name="依申请公开政府信息", promised_days=30, statutory_days=40),
    service("month", name="申请环保信息公开", promised_days=30, statutory_days=30, day_unit="calendar"),
    service("dog", name="养犬登记", **TERMS),
]


def day(after):
    return add_days(WEEKDAYS, day_of(RECEIVED), after)


class Desk(Office):
    now = RECEIVED
    note = "需要查找的档案较多"

    def act_on_day(self, after, number, action, *actor, **details):
        """Return the last day of the statutory limit."""
        self.now = datetime.combine(day(after), RECEIVED.timetz())
        return self.act(number, action, *actor, **details)["due"]["statutory_on"]


@pytest.fixture
def desk(cases_database):
    return Desk(cases_database, ITEMS)


@pytest.mark.parametrize(
    ("item", "last"), [("named", 20), ("stated", 20), ("long", 20), ("month", 20), ("denied", 24), ("dog", 24)]
)
def test_a_later_acceptance_does_not_move_the_last_day(desk, item, last):
    assert desk.act_on_day(4, desk.apply(item), "accept") == str(day(last))


def test_a_correction_before_the_acceptance_is_the_receipt(desk):
    number = desk.apply("named")
    desk.act_on_day(2, number, "request_correction")
    desk.act_on_day(6, number, "correct", desk.citizen)
    assert desk.act_on_day(9, number, "accept") == str(day(26))


@pytest.mark.parametrize(("item", "last"), [("stated", 28), ("named", 23)])
def test_a_correction_after_the_acceptance_gives_more_time_only_if_the_service_says_what_it_is(desk, item, last):
    number = desk.apply(item)
    desk.act_on_day(1, number, "accept")
    desk.act_on_day(5, number, "request_correction")
    assert desk.act_on_day(8, number, "correct", desk.citizen) == str(day(last))


def test_a_reopened_request_gets_no_more_than_twenty_days_either(desk):
    number = desk.apply("long")
    desk.act_on_day(1, number, "accept")
    desk.act(number, "refuse", withholding="not-existing")
    assert desk.act_on_day(1, number, "reopen") == str(day(21))


def test_a_corrected_service_reaches_the_cases_that_wait_for_their_acceptance(desk):
    number = desk.apply("named")
    desk.catalogue = Catalogue([service("named", name="政府信息依申请公开", information_request=False, **TERMS)])
    assert desk.act_on_day(4, number, "accept") == str(day(24))


def test_the_limit_grows_by_at_most_twenty_days_which_a_name_only_proposes(desk):
    stated, named = desk.apply("stated"), desk.apply("named")
    for number in (stated, named):
        desk.act_on_day(1, number, "accept")
    assert desk.act_on_day(3, stated, "extend_limit") == str(day(40))
    for details in ({}, {"days": 21, "rule": "条例"}):
        with pytest.raises(InvalidInput, match="/days"):
            desk.act_on_day(3, named, "extend_limit", **details)
    posted = {"action": "extend_limit", "_version": "2"}
    page = desk.client.post(f"/cases/{named}/actions", data=posted, headers=CHINESE).text
    assert 'value="20"' in page
    assert 'value="《中华人民共和国政府信息公开条例》第三十三条"' in page
    assert desk.act_on_day(3, named, "extend_limit", days=20, rule="条例第三十三条") == str(day(40))
