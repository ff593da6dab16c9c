"""Duplicate applications: whoever applies again first sees their existing cases of the service. A draft shows that its
service has since been filed, and is not deleted."""

import uuid
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from onehall.contracts.actors import Actor, Mandate
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.drafts import queries as draft_queries
from services.cases.filing.joint import application_checks
from services.cases.filing.joint import commands as joint_commands
from services.cases.lists.my_cases import queries as overview
from tests.support.cases.driver import Driver
from tests.support.cases.start_page import get_start
from tests.support.cases.transactions import SHIPPED

NOW = datetime(2026, 3, 2, 1, 30, tzinfo=UTC)
DAY = timedelta(days=1)
TRADER, REFUND = "sole-trader", "medical-reimbursement"
PERMIT = "residence-permit"
BIRTH, JOINT = "birth-registration", "birth"
ACCOUNT = {"documents": [], "name": "Li"}
OFFICER = Actor("dan", "web", roles=("officer",), department="market-regulation")


class Citizen(Driver):
    now = NOW
    note = None

    def approve(self, number, officer=OFFICER):
        self.act(number, "accept", officer)
        self.approve_anyway(number, officer)

    def existing(self, item, actor=None):
        found = self.do(get_start, item, ACCOUNT, {}, actor=actor)["existing"]
        return [(each["number"], each["is_open"]) for each in found]


@pytest.fixture
def citizen(cases_database):
    return Citizen(cases_database)


def test_an_open_application_is_shown_before_the_form_and_a_withdrawn_one_is_not(citizen):
    assert citizen.existing(TRADER) == []
    number = citizen.file(TRADER)
    assert citizen.existing(TRADER) == [(number, True)]
    assert citizen.existing(REFUND) == []
    citizen.act(number, "withdraw", citizen.citizen)
    assert citizen.existing(TRADER) == []


def test_a_valid_licence_is_shown_and_a_paid_refund_is_not(citizen):
    for item, expected in ((TRADER, 1), (REFUND, 0)):
        citizen.approve(citizen.file(item))
        assert len(citizen.existing(item)) == expected


def test_others_learn_nothing(citizen, cases_database):
    citizen.file(TRADER)
    assert Citizen(cases_database).existing(TRADER) == []
    agent = replace(citizen.citizen, act="bob", mandate=Mandate(TRADER))
    assert len(citizen.existing(TRADER, agent)) == 1


def test_a_joint_form_names_its_parts_and_a_part_names_the_joint_case(citizen):
    single = citizen.file(BIRTH)
    assert citizen.existing(JOINT) == [(single, True)]
    application = Application(JOINT, SHIPPED.get(JOINT).description["example"])
    filed = citizen.do(
        joint_commands.submit_joint_case, application_checks.prepare(SHIPPED, citizen.citizen, application)
    )
    begun = {part["item"]: part["number"] for part in filed["parts"]}
    assert sorted(citizen.existing(BIRTH)) == sorted([(begun[BIRTH], True), (single, True)])
    waiting = next(item for item, number in begun.items() if number is None)
    (reported,) = citizen.do(get_start, waiting, ACCOUNT, {})["existing"]
    assert (reported["number"], reported["joint"], reported["is_open"]) == (None, filed["number"], True)


def test_a_leftover_draft_names_the_filed_case_everywhere_and_remains(citizen):
    draft = str(uuid.uuid4())
    citizen.do(drafts.save_draft, draft, TRADER, {"trade_name": "Li's Noodles"}, 0)

    def reported():
        return (
            citizen.do(draft_queries.get_draft, draft)["draft"]["filed_as"],
            citizen.do(draft_queries.list_drafts, TRADER)["items"][0]["filed_as"],
            next(each["filed_as"] for each in citizen.do(overview.get_overview, None)["waiting"] if "draft" in each),
        )

    assert reported() == (None,) * 3
    citizen.now += DAY
    number = citizen.file(TRADER)
    assert reported() == (number,) * 3
    citizen.act(number, "withdraw", citizen.citizen)
    assert reported() == (None,) * 3


def test_a_draft_does_not_name_a_withdrawn_joint_case(citizen):
    draft = str(uuid.uuid4())
    example = SHIPPED.get(JOINT).description["example"]
    citizen.do(drafts.save_draft, draft, JOINT, {}, 0)
    citizen.now += DAY
    prepared = application_checks.prepare(SHIPPED, citizen.citizen, Application(JOINT, example))
    filed = citizen.do(joint_commands.submit_joint_case, prepared)
    assert citizen.do(draft_queries.get_draft, draft)["draft"]["filed_as"] == filed["number"]
    for part in filed["parts"]:
        if part["number"]:
            citizen.act(part["number"], "withdraw", citizen.citizen)
    assert citizen.do(draft_queries.get_draft, draft)["draft"]["filed_as"] is None


def test_who_may_renew_a_permit_gets_no_duplicate_warning(citizen):
    citizen.approve(citizen.file(PERMIT), replace(OFFICER, department="civil-affairs"))
    visit = replace(citizen.citizen, act="carol", client="hall", channel="hall")

    def reported():
        draft = str(uuid.uuid4())
        citizen.do(drafts.save_draft, draft, PERMIT, {}, 0, actor=visit)
        return len(citizen.do(draft_queries.get_draft, draft, actor=visit)["existing"])

    assert reported() == 1
    citizen.now += 340 * DAY
    assert reported() == 0


def test_a_draft_does_not_name_a_case_filed_before_it(citizen):
    citizen.file(TRADER)
    citizen.now += DAY
    draft = str(uuid.uuid4())
    saved = citizen.do(drafts.save_draft, draft, TRADER, {"trade_name": "Li's Noodles"}, 0)
    assert saved["filed_as"] is None
    assert citizen.do(draft_queries.get_draft, draft)["existing"] == []


def test_the_clerk_sees_existing_applications_on_the_form(citizen):
    number, draft = citizen.file(TRADER), str(uuid.uuid4())
    clerk = replace(citizen.citizen, act="carol", client="hall", channel="hall")
    citizen.do(drafts.save_draft, draft, TRADER, {}, 0, actor=clerk)
    shown = citizen.do(draft_queries.get_draft, draft, actor=clerk)
    assert [each["number"] for each in shown["existing"]] == [number]
