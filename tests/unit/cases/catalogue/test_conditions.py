"""The conditions for applying: the rules, and how an item describes them."""

from copy import deepcopy
from datetime import date

import pytest

from services.cases.catalogue.validation.rules import errors_of
from services.cases.catalogue.yaml_loader import shipped
from services.cases.filing.eligibility.domain import HELD, NOT_HELD, TOO_EARLY, TOO_LATE, unmet_conditions

MESSAGE = {"zh-Hans": "请等待", "zh-Hant": "請等待", "en": "Wait"}
HALF_A_YEAR = {"field": "since", "months_ago": 6, "otherwise": MESSAGE}
SIXTY = {"field": "born", "age": {"from": 60}, "otherwise": MESSAGE}
CHILD = {"field": "born", "age": {"to": 2}, "otherwise": MESSAGE}


def judged(condition, *, day=None, held=None, today="2026-12-21"):
    name = condition.get("field", "")
    days = {name: date.fromisoformat(day)} if day else {}
    return [
        (each.reason, each.starts)
        for each in unmet_conditions([condition], days, held or {}, date.fromisoformat(today))
    ]


@pytest.mark.parametrize(
    ("since", "expected"),
    [
        ("2026-12-02", [(TOO_EARLY, date(2027, 6, 2))]),
        ("2026-06-22", [(TOO_EARLY, date(2026, 12, 22))]),
        ("2026-06-21", []),
        ("2020-01-01", []),
    ],
)
def test_too_recent_date_reports_the_first_eligible_day(since, expected):
    assert judged(HALF_A_YEAR, day=since) == expected


def test_half_a_year_after_a_long_month_ends_with_the_short_one():
    assert judged(HALF_A_YEAR, day="2026-08-31", today="2027-02-27") == [(TOO_EARLY, date(2027, 2, 28))]
    assert judged(HALF_A_YEAR, day="2026-08-31", today="2027-02-28") == []


def test_an_age_begins_with_the_birthday_and_lasts_until_the_day_before_the_next():
    assert judged(SIXTY, day="1966-12-22") == [(TOO_EARLY, date(2026, 12, 22))]
    assert judged(SIXTY, day="1966-12-21") == []
    assert judged(CHILD, day="2023-12-22") == []
    assert judged(CHILD, day="2023-12-21") == [(TOO_LATE, None)]


def test_a_certificate_that_one_must_hold_or_must_not_hold_yet():
    holds, lacks = ({rule: "card", "otherwise": MESSAGE} for rule in ("holds", "lacks"))
    assert judged(holds, held={"card": False}) == [(NOT_HELD, None)]
    assert judged(holds, held={"card": True}) == []
    assert judged(lacks, held={"card": True}) == [(HELD, None)]
    assert judged(lacks, held={"card": False}) == []


@pytest.mark.parametrize("condition", [HALF_A_YEAR, SIXTY, {"holds": "card", "otherwise": MESSAGE}])
def test_unknown_facts_do_not_block_an_application(condition):
    assert judged(condition) == []


def errors_with(condition):
    items = [deepcopy(item.description) for item in shipped().all()]
    next(item for item in items if item["code"] == "residence-permit")["conditions"] = [condition]
    return [str(error) for error in errors_of(items)]


@pytest.mark.parametrize(
    ("condition", "expected"),
    [
        ({"field": "full_name", "months_ago": 6}, "full_name is not a date field"),
        ({"field": "nothing", "months_ago": 6}, "nothing is not a date field"),
        ({"field": "lived_here_since", "age": {"from": 60, "to": 20}}, "nobody is of this age"),
        ({"holds": "household-register-page"}, "no item gives household-register-page as an electronic result"),
        ({"lacks": "unheard-of"}, "no item gives unheard-of as an electronic result"),
        ({"field": "lived_here_since"}, "$.conditions[0]"),
        ({"field": "lived_here_since", "holds": "residence-permit-card"}, "$.conditions[0]"),
    ],
)
def test_condition_that_cannot_be_evaluated_is_an_item_error(condition, expected):
    [error] = errors_with(condition | {"otherwise": MESSAGE})
    assert expected in error


def test_condition_message_must_be_translated():
    [error] = errors_with({"field": "lived_here_since", "months_ago": 6, "otherwise": {"en": "Wait"}})
    assert "not translated into zh-Hans, zh-Hant" in error


def test_conditions_of_the_shipped_items_are_valid():
    assert errors_of([item.description for item in shipped().all()]) == []
