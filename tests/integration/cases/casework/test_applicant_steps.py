"""A case waits in a step of its applicant, and everybody concerned learns of it: over a real PostgreSQL."""

import json
from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import text

from chassis.db.job_scheduler import Due
from chassis.util import clock
from cli.upgrade.deadlines import recount_from_history
from onehall.contracts.actors import FILE_SCOPE, SYSTEM, Actor, Mandate
from onehall.contracts.errors import ActionNotAllowed, CaseChanged, NotFound, NotPermitted
from services.cases.casework import case_actions, one_step_decision
from services.cases.casework.applicant_contact import commands as contact_commands
from services.cases.casework.applicant_questions.commands import answer_question, ask_applicant
from services.cases.casework.progress import standing as case_standing
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.core.handling import applicant_step_reminders
from services.cases.core.partners import store as partners
from services.cases.core.partners.domain import FilingAgreement
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.cases.lists import worklist
from services.cases.lists.my_cases import at_counter
from services.cases.lists.my_cases import queries as overview
from tests.support.cases.appointments import Visited
from tests.support.cases.driver import NOW
from tests.support.cases.second_officer import PERMIT
from tests.support.cases.staff_actions import act_as_staff
from tests.support.cases.transactions import SHIPPED

NAME = {"zh-Hans": "缴费", "zh-Hant": "繳費", "en": "Pay the fee"}
PAY = {"code": "pay", "name": NAME, "role": "applicant", "next": ["decide"]}
SENDER = Actor("sender", "sender", scopes=("contacts",))


def with_payment():
    described = SHIPPED.get(PERMIT).description
    steps = [each | {"next": ["correct", "pay"]} if each["code"] == "accept" else each for each in described["steps"]]
    return Catalogue([ServiceItem(described | {"steps": [*steps, PAY]})])


CATALOGUE = with_payment()


def partner(name):
    return Actor(name, name, scopes=(FILE_SCOPE,), organisation=name)


class Paying(Visited):
    """An office with a case that waits for a payment."""

    catalogue = CATALOGUE

    def run_notice(self):
        """Run the scheduled notice, and return when it was due."""
        taken = text("DELETE FROM schedule WHERE name = :name AND key = :number RETURNING due_at, data")
        with self.database.transaction() as session:
            row = session.execute(taken, {"name": applicant_step_reminders.STEP, "number": self.number}).one_or_none()
        if row:
            self.do(
                applicant_step_reminders.notify,
                Due(self.number, row.due_at, json.loads(row.data)),
                actor=SYSTEM,
                at=row.due_at,
            )
        return row and row.due_at

    def work(self, shown=None):
        listed = self.do(worklist.list_work, shown, None, 100, None, actor=self.approver)
        return [each["number"] for each in listed["items"]]

    def accept_case_of_partner(self, name):
        application = Application(PERMIT, CATALOGUE.get(PERMIT).description["example"])
        filing = application_checks.prepare_filing(CATALOGUE, self.citizen, application)
        filing = replace(filing, partner=name, partner_name=NAME)
        self.number = self.do(submission.submit_case, filing, actor=partner(name))["number"]
        self.act("accept")

    def report_unreached(self, about="step"):
        self.do(contact_commands.update_call_task, self.number, about, is_needed=True, actor=SENDER)

    def call_topic(self):
        call = self.read_case(self.approver)["call"]
        assert (self.number in self.work("to-call")) == bool(call)
        return call and call["about"]


@pytest.fixture
def office(cases_database):
    return Paying(cases_database)


def test_accept_and_approve_does_not_skip_the_applicants_step(office):
    number = office.file()
    with pytest.raises(ActionNotAllowed):
        office.do(one_step_decision.decide_at_once, number, "accept_and_approve", actor=office.approver, versions="*")
    file = office.given(number=number).read_case(office.approver)
    assert (file["case"]["status"], file["decisions"]) == ("submitted", ["accept_and_refuse"])


def test_the_applicant_is_notified_and_reminded_once(office):
    assert office.run_notice() == NOW
    office.act("claim")
    assert [office.run_notice(), office.run_notice()] == [NOW + timedelta(days=7), None]
    assert len(office.event_data("reminder.step-due%")) == 2
    assert office.do(case_standing.list_standing, [office.number], actor=SENDER)[office.number]["step"] == NAME


def test_a_confirmation_counts_once_and_ends_the_notices(office):
    read = office.case()["case"]["sequence"]
    with pytest.raises(CaseChanged):
        office.act("finish_step", versions=[read - 1])
    office.act("claim")
    for _ in range(2):
        office.act("finish_step", office.citizen, versions=[read])
    file = office.case()
    assert [each["actor"] for each in file["history"] if each["event"] == "case.step-finished"] == ["citizen"]
    assert (file["case"]["step"], file["case"]["due"]["state"]) == ("decide", "running")
    office.run_notice()
    assert office.event_data("reminder.step-due%") == []
    office.act("approve")


def test_an_officer_calls_once_if_no_notice_reaches_the_applicant(office):
    assert office.call_topic() is None
    office.report_unreached()
    assert office.call_topic() == "step"
    assert len(office.event_data("work.call-wanted%")) == 1
    office.do(contact_commands.record_call, office.number, "informed", "Called.", None, "step", actor=office.approver)
    office.report_unreached()
    assert office.call_topic() is None


def test_the_call_about_a_step_follows_that_about_a_question(office):
    office.do(ask_applicant, office.number, "Which door?", actor=office.approver)
    office.report_unreached("question")
    office.report_unreached()
    assert office.call_topic() == "question"
    office.do(answer_question, office.number, "The left one.", actor=office.approver)
    assert office.call_topic() == "step"


def test_nobody_calls_about_a_step_that_is_done(office):
    office.report_unreached()
    office.act("finish_step", office.citizen)
    office.report_unreached()
    assert office.call_topic() is None
    office.act("approve")
    assert office.call_topic() is None


def test_the_recount_for_earlier_releases_leaves_the_clock_stopped(office):
    office.do(recount_from_history, office.number, actor=SYSTEM)
    assert office.case()["case"]["due"]["state"] == "stopped"


def test_the_lists_show_whose_turn_it_is(office):
    [waiting] = office.do(overview.get_overview, None)["waiting"]
    [entry] = office.do(at_counter.get_counter, actor=replace(office.citizen, act="carol", channel="hall"))
    assert waiting["step"] == entry["step"] == NAME
    running = office.file()
    office.do(act_as_staff, running, "accept", actor=office.approver)
    office.do(case_actions.act_on_case, running, "finish_step")
    assert office.work().index(running) < office.work().index(office.number)
    assert {office.number, running} & set(office.work("waiting")) == {office.number}


def confirmations(office):
    return [each for each in office.case()["history"] if each["event"] == "case.step-finished"]


def test_an_agent_confirms_the_step_if_the_mandate_covers_the_case(office):
    agent = replace(office.citizen, act="bob", mandate=Mandate(item=PERMIT))
    with pytest.raises(NotFound):
        office.act("finish_step", replace(agent, mandate=Mandate(item="sole-trader")))
    office.act("finish_step", agent)
    with pytest.raises(NotPermitted):
        office.act("finish_step", agent)
    assert [each["actor"] for each in confirmations(office)] == ["agent"]
    assert office.case()["case"]["due"]["state"] == "running"


def test_an_officer_calls_about_the_step_of_a_case_that_a_partner_has_filed(office):
    """No subscription gets the notice of a step, so the partner cannot pass it on."""
    now = clock.now()
    with office.database.transaction() as session:
        partners.add(session, FilingAgreement("insurer", "1", NAME, (PERMIT,), now + timedelta(days=1)), now)
    office.accept_case_of_partner("insurer")
    office.report_unreached()
    assert office.call_topic() == "step"


def test_only_the_partner_that_has_filed_the_case_confirms_the_step(office):
    bank, other = partner("bank"), partner("other")
    office.accept_case_of_partner("bank")
    with pytest.raises(NotFound):
        office.act("finish_step", other)
    office.act("finish_step", bank)
    with pytest.raises(NotPermitted):
        office.act("finish_step", bank)
    assert [each["actor"] for each in confirmations(office)] == ["partner"]
    assert (office.case()["case"]["step"], office.case()["case"]["due"]["state"]) == ("decide", "running")
