"""A reopened permit keeps its last day, whoever approves it again, unless they name another or lift it."""

from dataclasses import replace
from datetime import timedelta

import pytest

from onehall.contracts.actors import WORK_SCOPE, Actor
from onehall.contracts.errors import InvalidInput
from services.cases.core.handling import assignable_officers
from services.cases.integrations.case_system_officials import commands as officials
from tests.support.cases.result_drafts import SUPERVISOR, Office, service

SYSTEM = Actor("system-1", "system-1", department=SUPERVISOR.department, scopes=(WORK_SCOPE,), client_name="业务系统")
PROGRAM = replace(SUPERVISOR, client="back-office")
PERMIT = {"name": "许可证", "form": "certificate", "electronic": True}
ASKS = {"valid_until": {"title": "有效期至", "kind": "date", "optional": True}}
ITEMS = [
    service("unlimited", result=PERMIT | {"code": "unlimited"}),
    service("yearly", result=PERMIT | {"code": "yearly", "valid_months": 12}),
    service("asked", result=PERMIT | {"code": "asked", "asks": ASKS}),
    service("asked-yearly", result=PERMIT | {"code": "asked-yearly", "asks": ASKS, "valid_months": 12}),
]
LAST_DAY = "2026-06-01"


@pytest.fixture
def office(cases_database):
    return Office(cases_database, ITEMS)


def act_as_system(office, number, action, **details):
    office.do(assignable_officers.remember, actor=SYSTEM)
    office.act(number, "assign", details={"to": SYSTEM.subject})
    official = {"id": "8017", "name": "欧阳明"}
    office.do(officials.act_for_official, number, action, official, actor=SYSTEM, versions="*", details=details or None)


def reopen_permit(office, item):
    number = office.apply(item)
    act_as_system(office, number, "accept_and_approve", granted={"valid_until": LAST_DAY})
    office.now += timedelta(days=7)
    office.act(number, "reopen")
    return number


def read_last_day(office, number):
    return office.call("get_result", number)["valid_until"]


APPROVALS = {
    "system": lambda office, number: act_as_system(office, number, "approve"),
    "system with granted": lambda office, number: act_as_system(office, number, "approve", granted={}),
    "program": lambda office, number: office.act(number, "accept_and_approve", PROGRAM),
    "program with granted": lambda office, number: office.act(number, "accept_and_approve", PROGRAM, granted={}),
    "program with draft": lambda office, number: office.approve(number, PROGRAM, granted={}),
    "page": lambda office, number: office.press(number),
}


@pytest.mark.parametrize("item", [item.code for item in ITEMS])
@pytest.mark.parametrize("approver", APPROVALS)
def test_the_last_day_is_kept(office, item, approver):
    number = reopen_permit(office, item)
    APPROVALS[approver](office, number)
    result = office.call("get_result", number)
    assert (result["status"], result["valid_until"]) == ("valid", LAST_DAY)


@pytest.mark.parametrize(
    ("item", "sent", "expected"),
    [
        ("unlimited", "2026-09-01", "2026-09-01"),
        ("asked", "2026-09-01", "2026-09-01"),
        ("unlimited", None, None),
        ("asked", None, None),
        ("yearly", None, "2027-03-09"),
    ],
)
def test_a_system_names_another_day_or_lifts_it(office, item, sent, expected):
    number = reopen_permit(office, item)
    act_as_system(office, number, "approve", granted={"valid_until": sent})
    assert read_last_day(office, number) == expected


def test_an_officer_lifts_the_day_by_emptying_its_field(office):
    number = reopen_permit(office, "asked")
    assert office.press(number, {"granted.valid_until": ""}).status_code == 303
    assert read_last_day(office, number) is None


@pytest.mark.parametrize("item", ["unlimited", "asked"])
def test_a_day_that_has_passed_does_not_make_the_permit_unlimited(office, item):
    number = reopen_permit(office, item)
    office.now += timedelta(days=120)
    with pytest.raises(InvalidInput, match="formatMinimum"):
        act_as_system(office, number, "approve")
